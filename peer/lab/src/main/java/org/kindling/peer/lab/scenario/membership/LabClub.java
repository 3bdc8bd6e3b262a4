package org.kindling.peer.lab.scenario.membership;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** The machines and keys of a simulated network with members. */
public final class LabClub {
    /** Transactions in a mempool. Rationale: few enough that a step can fill it. */
    static final int MEMPOOL_MAX = 400;

    private static final Height LAST = Height.of(1_000_000);
    private static final int FOUNDING_PEERS = 16;

    private final ScenarioRun run;
    private final List<KeyPair> wallets = new ArrayList<>();
    private final ClubSubmissions submissions;
    private int keys;

    LabClub(ScenarioRun run, ClubPlan plan) {
        this.run = run;
        this.submissions = new ClubSubmissions(run.simulation(), spec());
        wallets.addAll(admins(plan));
        run.simulation().addListener(submissions);
    }

    // ------------------------------------------------------------------ as 'network create' makes it

    static NetworkSpec spec(ClubPlan plan, NetworkSpec open) {
        boolean isPrivate = plan.access() == MembershipRules.Access.PRIVATE;
        NetworkSpec spec = new NetworkSpec(
                open.name(),
                open.genesisTimeMillis(),
                open.addressPrefix(),
                open.rulesId(),
                open.rules(),
                open.blockReward(),
                Amount.ZERO,
                open.allocations(),
                open.voting(),
                new MembershipRules(
                        plan.access(),
                        isPrivate ? open.id().hash().bytes() : Bytes.EMPTY,
                        plan.adminsNeeded(),
                        admins(plan).stream().map(KeyPair::publicKey).sorted().toList()));
        return spec.with(plan.firstRules());
    }

    /** A founder runs with the wallet of a validator, and is an ordinary member by the invitation for founders. */
    static PeerPlan founder(ClubPlan plan, PeerPlan validator) {
        KeyPair node = key("node at " + validator.endpoint());
        Invitation invitation = invitation(
                validator.spec(),
                key("founders"),
                MemberRole.MEMBER,
                FOUNDING_PEERS,
                admins(plan).subList(0, 1));
        return validator.with(to -> {
            to.key = node;
            to.credential = Optional.of(invitation.credentialOf(node.publicKey()));
        });
    }

    private static List<KeyPair> admins(ClubPlan plan) {
        return IntStream.range(0, plan.admins())
                .mapToObj(number -> key("admin " + number))
                .toList();
    }

    /** The same key for the same name. */
    public static KeyPair key(String name) {
        return KeyPair.fromSeed(Hash.tagged(Domain.DEV_KEY, name.getBytes(StandardCharsets.UTF_8))
                .bytes());
    }

    public static Invitation invitation(
            NetworkSpec spec, KeyPair key, MemberRole role, int uses, List<KeyPair> approvers) {
        Grant.Content content = new Grant.Content(spec.id(), key.publicKey(), role, uses, LAST, "");
        return new Invitation(
                spec.membership().secret(), key.seed(), new Grant(content, approvals(approvers, content::sign)));
    }

    public static List<Recovery.Approval> approvals(
            List<KeyPair> approvers, Function<KeyPair, Recovery.Approval> signature) {
        return approvers.stream()
                .map(signature)
                .sorted(Comparator.comparing(Recovery.Approval::operator))
                .toList();
    }

    // ------------------------------------------------------------------ keys

    KeyPair newKey() {
        return key("key " + keys++);
    }

    /** A key that no machine has, and that may become an administrator. */
    KeyPair newWallet() {
        KeyPair wallet = newKey();
        wallets.add(wallet);
        return wallet;
    }

    /** Node keys and validator keys. */
    List<KeyPair> machineKeys() {
        Map<PublicKey, KeyPair> all = new LinkedHashMap<>();
        for (LabPeer machine : machines()) {
            List.of(machine.plan().validator(), machine.plan().key()).forEach(key -> all.put(key.publicKey(), key));
        }
        return List.copyOf(all.values());
    }

    /** Every key that can have a role. */
    List<KeyPair> allKeys() {
        return Stream.concat(wallets.stream(), machineKeys().stream()).toList();
    }

    String nameOf(PublicKey key) {
        for (LabPeer machine : machines()) {
            if (machine.plan().key().publicKey().equals(key)) {
                return machine.toString();
            }
            if (machine.plan().validator().publicKey().equals(key)) {
                return "the wallet of " + machine;
            }
        }
        return "key " + key.hex().substring(0, 6);
    }

    // ------------------------------------------------------------------ machines

    /** Starts a machine with a capsule that names the tracker and this peer. */
    LabPeer start(LabPeer door, Function<PublicKey, Optional<Credential>> credential) {
        PeerPlan plan = PrivateScenario.plan(run, List.of(door));
        LabPeer machine = run.add(
                plan.with(to -> {
                    to.credential = credential.apply(plan.key().publicKey());
                    to.renewed = view(door).renewedSecret();
                }),
                Peer::new);
        simulation().start(machine);
        return machine;
    }

    List<LabPeer> machines() {
        return simulation().peers();
    }

    /** The running machines that say that they belong to the network. */
    List<LabPeer> places() {
        return simulation().living().stream()
                .filter(machine -> view(machine).membership().refusal().isEmpty())
                .filter(machine -> mayLink(view(machine), machine))
                .toList();
    }

    /** Whether this ledger gives the machine a right to links, apart from an invitation that is not used yet. */
    boolean mayLink(PeerView ledger, LabPeer machine) {
        PublicKey node = machine.plan().key().publicKey();
        return !spec().membership().isPrivate()
                || ledger.memberKey(node).role().isPresent()
                || ledger.presence(machine.plan().validator().publicKey()).isValidator()
                || ledger.memberKey(machine.plan().validator().publicKey()).isAwaited();
    }

    public static PeerView view(LabPeer running) {
        return running.view().orElseThrow();
    }

    ScenarioRun run() {
        return run;
    }

    Simulation simulation() {
        return run.simulation();
    }

    NetworkSpec spec() {
        return run.participants().spec();
    }

    ClubSubmissions submissions() {
        return submissions;
    }
}
