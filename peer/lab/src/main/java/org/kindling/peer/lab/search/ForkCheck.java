package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.Peer;
import org.kindling.peer.core.chain.Fork;
import org.kindling.peer.core.chain.ForkState;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberRole;

/** Founds a fork at a peer, starts it, and compares what its peer shows with what the old one does. */
final class ForkCheck {

    static final KeyPair ADMINISTRATOR = Founding.key("new administrator 1");

    private static final Duration INHERITED_MAX = Duration.ofSeconds(30);

    private final SmallClub club;
    private final PeerView old;
    private final List<Block> finalBlocks = new ArrayList<>();

    /** The old peer shows their effects already, and the fork leaves them behind. */
    private final List<Transaction> unfinal = new ArrayList<>();

    /** The accounts whose recoveries the fork does not take. */
    private final List<PublicKey> leftBehind = new ArrayList<>();

    /**
     * A fork that runs in a simulation of its own.
     *
     * @param inherited the final blocks of the old network
     * @param audit of both networks so far
     */
    record Forked(LabPeer peer, List<Block> inherited, LedgerAudit audit) {}

    private ForkCheck(SmallClub club, PeerView old) {
        this.club = club;
        this.old = old;
    }

    /** Empty for a child, which has no fork. */
    static Optional<Forked> run(SmallClub club, LabPeer at) {
        if (club.founding().kind().isChild()) {
            return Optional.empty();
        }
        ForkCheck check = new ForkCheck(club, view(at));
        Fork fork = check.found();
        check.leftBehind.addAll(fork.leftBehind().getOrDefault(Fork.Loss.KEY_RECOVERY, List.of()));
        LabPeer peer = check.start(fork);
        PeerView next = view(peer);
        club.count("fork-compared");
        check.expect("the number of unexplained entries", 0L, fork.unexplained());
        check.expect("the rules", check.finalRules(), next.rules().active());
        check.expectNoEarlyRecovery(next);
        LedgerAudit audit = check.audit(next);
        check.expectNothingUnexplainedInItsFork(next);
        check.compare(next, /* isClockRight= */ !club.hasWrongClock(at) && view(at).pausedUntilMillis() == 0);
        return Optional.of(new Forked(peer, check.finalBlocks, audit));
    }

    /** Those of the last final block, in the latest version. */
    private RuleSet finalRules() {
        RuleSet last = finalBlocks.stream()
                .flatMap(block -> block.votes().ruleChange().stream())
                .map(change -> change.content().rules())
                .reduce(club.spec().firstRules(), (earlier, later) -> later);
        return new RuleSet(RuleSet.LATEST_VERSION, last.idleMillis(), last.quotaBytes());
    }

    private Fork found() {
        ForkState state = new ForkState(club.spec());
        for (Block block : SmallClub.blocksOf(old)) {
            if (block.height().isAbove(old.finality().lastHeight())) {
                state.addUnfinal(block);
                unfinal.addAll(block.transactions());
            } else {
                Check.invariant(state.add(block), "block %s does not follow", block.height());
                finalBlocks.add(block);
            }
        }
        return state.at(club.simulation().now().toEpochMilli());
    }

    private LabPeer start(Fork fork) {
        KeyPair validator = Founding.key("validator of the fork");
        NetworkSpec spec = fork.spec(
                "club-2",
                Founding.key("secret of the fork").seed(),
                List.of(validator.publicKey()),
                Founding.sorted(club.founding().operators()),
                Founding.sorted(List.of(ADMINISTRATOR, Founding.key("new administrator 2"))));
        Simulation simulation = new Simulation(club.simulation().seed(), NetworkConditions.fair());
        simulation.run(club.simulation().elapsed());
        LabPeer peer = simulation.add(
                new PeerPlan(
                        spec,
                        validator,
                        Limits.standard(),
                        Founding.endpoint(0, 0),
                        /* isReachable= */ true,
                        List.of(),
                        List.of(),
                        List.of(),
                        /* isMining= */ true,
                        Founding.addressOf(validator)),
                Peer::new);
        simulation.start(peer);
        fork.transactions(spec).forEach(transaction -> simulation.submit(peer, transaction));
        PeerView next = view(peer);
        Address executor = Founding.addressOf(fork.inheritance().executor());
        if (!simulation.runUntil(
                () -> next.account(executor).nonce() == fork.parts().size()
                        && (next.rules().isResting() || hasNotice(next)),
                Founding.SLOT,
                INHERITED_MAX)) {
            club.fail(ClubProperty.FORK, "what the fork inherits does not become final");
        }
        return peer;
    }

    /** The notice of an inherited partnership keeps a fork awake. */
    private static boolean hasNotice(PeerView next) {
        return Pauses.nextDeadline(next::account).isPresent()
                && next.finality().lastHeight().value() > 2;
    }

    private void compare(PeerView next, boolean isClockRight) {
        Map<PublicKey, String> oldNames = names(finalBlocks);
        Map<PublicKey, String> newNames = names(SmallClub.blocksOf(next));
        for (KeyPair person : club.people()) {
            PublicKey key = person.publicKey();
            Address address = Address.of(key);
            String name = oldNames.getOrDefault(key, "");
            String whose = " of '" + (name.isEmpty() ? key.hex() : name) + "'";
            if (next.memberKey(key).role().isPresent() || next.memberKey(key).changes() > 0) {
                expect("the name" + whose, name, newNames.getOrDefault(key, ""));
            }
            if (areFinal(Payload.ChangeMember.class) && areFinal(Payload.Join.class)) {
                expect(
                        "the role" + whose,
                        old.memberKey(key).role().map(any -> MemberRole.MEMBER),
                        next.memberKey(key).role());
            }
            if (isClockRight
                    && areFinal(PayloadV2.SetKeys.class)
                    && areFinal(PayloadV2.RecoverKeys.class)
                    && !joinsInUnfinalBlock(key)
                    && !isRecoveredInUnfinalBlock(key)) {
                expect("the keys" + whose, namedKeys(old, address), namedKeys(next, address));
            }
        }
    }

    /** The audit compares the present signers, which differ from these after a change of the version. */
    private Optional<AccountKeys> namedKeys(PeerView view, Address account) {
        return Pauses.at(
                        view::account,
                        ActiveRules.clockAt(view.spec(), club.simulation().now().toEpochMilli()))
                .storedKeys(account)
                .map(KeyStatus::keys);
    }

    /** A block in the future completes a recovery in the old network, and must not do so in the fork. */
    private void expectNoEarlyRecovery(PeerView next) {
        for (Block block : finalBlocks) {
            long ageMillis =
                    club.simulation().now().toEpochMilli() - block.header().timeMillis();
            for (Transaction transaction : block.transactions()) {
                if (transaction.body().payload() instanceof PayloadV2.RecoverKeys recover) {
                    KeyRecovery.Content content = recover.recovery().content();
                    next.keys(Address.of(content.account()))
                            .map(KeyStatus::keys)
                            .filter(keys ->
                                    keys.signers().equals(content.signers()) && ageMillis < keys.recoveryMillis())
                            .ifPresent(keys -> club.fail(ClubProperty.FORK, "a fork completes a recovery early"));
                }
            }
        }
    }

    /**
     * Whether a delay ends after the last final block, in the time that later blocks keep from being a pause. The fork
     * then names it as left behind.
     */
    private boolean isRecoveredInUnfinalBlock(PublicKey account) {
        long delayMillis = StateView.of(old::account).recoveryMillis(account);
        long finalMillis =
                old.headerAt(old.finality().lastHeight()).orElseThrow().timeMillis();
        long headMillis = old.headerAt(old.head().height()).orElseThrow().timeMillis();
        long countedMillis = Math.max(headMillis, StateView.of(old::account).number(EntryKind.PAUSE_BEGIN.at()));
        return leftBehind.contains(account)
                && headMillis > finalMillis
                && finalBlocks.stream()
                        .filter(block -> block.header().timeMillis() + delayMillis > finalMillis
                                && block.header().timeMillis() + delayMillis <= countedMillis)
                        .flatMap(block -> block.transactions().stream())
                        .anyMatch(transaction -> transaction.body().payload() instanceof PayloadV2.RecoverKeys recover
                                && recover.recovery().content().account().equals(account));
    }

    /** The join of a kept account sets its keys. */
    private boolean joinsInUnfinalBlock(PublicKey account) {
        return unfinal.stream()
                .anyMatch(transaction -> PayloadKind.of(transaction) == PayloadKind.JOIN
                        && transaction.body().sender().equals(account));
    }

    private boolean areFinal(Class<? extends Payload> kind) {
        return unfinal.stream()
                .noneMatch(transaction -> kind.isInstance(transaction.body().payload()));
    }

    /** An audit of the old network goes on in the fork, whose state must fit it. */
    private LedgerAudit audit(PeerView next) {
        LedgerAudit audit = new LedgerAudit(club.spec(), club.simulation().peers());
        audit.read(old, Height.of(finalBlocks.size()));
        audit.continueIn(next.spec(), List.of());
        audit.findings(next).forEach(finding -> club.fail(ClubProperty.FORK, "in a fork, " + finding));
        new FormerKeys(club, audit, any -> true).check(next);
        return audit;
    }

    private void expectNothingUnexplainedInItsFork(PeerView next) {
        ForkState state = new ForkState(next.spec());
        if (SmallClub.blocksOf(next).stream().allMatch(state::add) && state.hasInherited()) {
            expect(
                    "the number of entries that its own fork cannot explain",
                    0L,
                    state.at(next.head().timeMillis()).unexplained());
        }
    }

    /** Rationale for books of its own: a fault in the names that commands and fork share would cancel out. */
    private static Map<PublicKey, String> names(List<Block> blocks) {
        Map<PublicKey, String> names = new HashMap<>();
        blocks.stream()
                .flatMap(block -> block.transactions().stream())
                .map(Transaction::body)
                .flatMap(ForkCheck::named)
                .forEach(member -> names.put(member.key(), member.name()));
        return names;
    }

    private static Stream<Inheritance.Member> named(TransactionBody body) {
        Payload payload = body.payload();
        return switch (PayloadKind.of(payload)) {
            case JOIN ->
                Stream.of(new Inheritance.Member(
                        body.sender(),
                        ((Payload.Join) payload).credential().grant().content().name()));
            case RENAME ->
                Stream.of(new Inheritance.Member(
                        ((PayloadV2.Rename) payload).member(), ((PayloadV2.Rename) payload).name()));
            case INHERIT -> ((PayloadV2.Inherit) payload).part().named().stream();
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    CHANGE_MEMBER,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COLLECT,
                    CONFIGURE,
                    COSIGN,
                    PLEDGING -> Stream.empty();
        };
    }

    private <T> void expect(String what, T before, T after) {
        if (!before.equals(after)) {
            club.fail(ClubProperty.FORK, "a fork changes " + what + " from " + before + " to " + after);
        }
    }
}
