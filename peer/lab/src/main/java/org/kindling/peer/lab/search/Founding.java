package org.kindling.peer.lab.search;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.proof.JournalPage;

/**
 * The rules, keys and machines of a club as {@code kindling init} makes it. The founder's machine runs with the wallet
 * of the first validator; the others join by invitation.
 *
 * <p>With the stall rule {@code operators} two of three administrators must agree, and the club has yet to adopt a
 * treasury; otherwise one decides.
 *
 * @param version of its first rules
 */
record Founding(int validators, Voting.Stall stall, Kind kind, int version) {

    /** Each has another network; all have the same people. */
    enum Kind {
        CLUB,
        PARTNER,
        /** It begins with version 2 of the rules. */
        OLD_PARTNER,
        /** Its treasury has all its units. */
        CHILD,
        /** The same without a change of keys. */
        CHECKED_CHILD;

        boolean isChild() {
            return this == CHILD || this == CHECKED_CHILD;
        }
    }

    static final Duration SLOT = Duration.ofMillis(500);

    /** Rationale: deriving a key costs as much as a signature, and all histories use the same few. */
    private static final Map<String, KeyPair> KEYS = new ConcurrentHashMap<>();

    /** For each key. Rationale: signing takes a fifth of a search, and histories that begin alike sign the same. */
    private static final int SIGNATURES_MAX = 2_048;

    static final KeyPair FOUNDER = key("founder");

    /** An administrator that has joined by an invitation for one. */
    static final KeyPair EVE = key("Eve");

    /** A member whose account changes its keys. */
    static final KeyPair ANNA = key("Anna");

    /** A member that also signs for that account. */
    static final KeyPair BOB = key("Bob");

    static final Amount UNITS = Amount.of(1_000_000_000);
    private static final int PORT = 7_000;

    Founding(int validators, Voting.Stall stall, Kind kind) {
        this(validators, stall, kind, kind == Kind.OLD_PARTNER ? RuleSet.SECOND_VERSION : RuleSet.LATEST_VERSION);
    }

    /** With version 3 if the other club began with that, so that one side is upgraded first. */
    Founding asOldAs(Founding other) {
        return new Founding(
                validators,
                stall,
                kind,
                Feature.PLEDGES.isIn(other.version) ? Math.min(version, other.version) : version);
    }

    static Optional<String> nameOf(PublicKey key) {
        return KEYS.keySet().stream()
                .filter(name -> key(name).publicKey().equals(key))
                .findAny();
    }

    static KeyPair key(String name) {
        return KEYS.computeIfAbsent(name, any -> LabClub.key(name).remembering(SIGNATURES_MAX));
    }

    /** The second ledgers. Rationale for so few: each is founded once, which costs more than a history. */
    static List<Founding> others(Kind kind) {
        return kind.isChild()
                ? List.of(new Founding(1, Voting.Stall.WAIT, kind), new Founding(2, Voting.Stall.WAIT, kind))
                : List.of(
                        new Founding(1, Voting.Stall.WAIT, Kind.OLD_PARTNER),
                        new Founding(2, Voting.Stall.WAIT, kind),
                        new Founding(2, Voting.Stall.OPERATOR, kind),
                        new Founding(2, Voting.Stall.LEAK, kind));
    }

    static Address addressOf(KeyPair key) {
        return Address.of(key.publicKey());
    }

    static List<PublicKey> sorted(List<KeyPair> keys) {
        return keys.stream().map(KeyPair::publicKey).sorted().toList();
    }

    /** One more than validators, so that there is a member to appoint, but at most four. */
    int machines() {
        return Math.min(validators + 1, ClubEvent.MACHINES_MAX);
    }

    /** The founding administrators, which are as many as must agree. */
    List<KeyPair> admins() {
        return stall == Voting.Stall.OPERATOR ? List.of(FOUNDER, key("second administrator")) : List.of(FOUNDER);
    }

    List<KeyPair> operators() {
        return stall == Voting.Stall.OPERATOR ? List.of(key("operator 1"), key("operator 2")) : List.of();
    }

    NetworkSpec spec() {
        Voting voting = new Voting(
                SLOT.toMillis(),
                /* checkpointSlots= */ 1,
                stall,
                new Voting.Staking(Amount.of(UNITS.units() / 10), /* lockedBlocks= */ 100, Amount.ZERO),
                List.of(new Voting.Founder(key("first validator").publicKey(), UNITS)),
                new Voting.Operators(operators().size(), sorted(operators())));
        return new NetworkSpec(
                        Slug.of(kind),
                        Simulation.ORIGIN.toEpochMilli(),
                        "club",
                        kind == Kind.CHECKED_CHILD ? JournalPage.RULES_ID : 1,
                        new NetworkSpec.Rules.Stake(),
                        Amount.ZERO,
                        Amount.ZERO,
                        allocations(),
                        voting,
                        new MembershipRules(
                                MembershipRules.Access.PRIVATE,
                                key("secret").seed(),
                                admins().size(),
                                sorted(admins())))
                .with(new RuleSet(version, Duration.ofHours(1).toMillis(), /* quotaBytes= */ 1 << 20));
    }

    private List<NetworkSpec.Allocation> allocations() {
        return admins().stream()
                .map(admin -> new NetworkSpec.Allocation(addressOf(admin), UNITS))
                .sorted(Comparator.comparing(NetworkSpec.Allocation::owner))
                .toList();
    }

    /** The invitation for the one member with this name. */
    Invitation invitation(NetworkSpec spec, String name, MemberRole role) {
        KeyPair key = key("invitation of " + name);
        Grant.Content content = new Grant.Content(spec.id(), key.publicKey(), role, 1, Height.of(1_000_000), name);
        return new Invitation(
                spec.membership().secret(), key.seed(), new Grant(content, LabClub.approvals(admins(), content::sign)));
    }

    PeerPlan machine(NetworkSpec spec, int index) {
        KeyPair node = key("peer " + index);
        List<Door> doors = index == 0
                ? List.of()
                : List.of(new Door(NodeId.of(key("peer 0").publicKey()), endpoint(0, 0)));
        MemberRole role = index > 0 && index < validators ? MemberRole.VALIDATOR : MemberRole.MEMBER;
        return new PeerPlan(
                        spec,
                        node,
                        Limits.standard(),
                        endpoint(index, 0),
                        /* isReachable= */ true,
                        List.of(ScenarioRun.TRACKER),
                        List.of(),
                        doors,
                        /* isMining= */ true,
                        addressOf(node))
                .with(to -> {
                    to.validator = index == 0 ? key("first validator") : node;
                    to.credential =
                            Optional.of(invitation(spec, "peer " + index, role).credentialOf(node.publicKey()));
                });
    }

    /** Where a machine is after so many changes of its address. */
    static Endpoint endpoint(int index, int moves) {
        return new Endpoint("11." + index + "." + moves % 256 + ".1", PORT);
    }
}
