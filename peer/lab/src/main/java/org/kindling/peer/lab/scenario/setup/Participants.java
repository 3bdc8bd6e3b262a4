package org.kindling.peer.lab.scenario.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.model.RandomStreams;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberRole;

/**
 * Keys, accounts and configuration of all peers of a run: each founder has one funded account and mines 1 to 10 hashes
 * a second.
 */
public final class Participants {
    private static final int PORT = 7_000;
    private static final int OPERATORS = 3;
    /** Small enough that a restart after a few minutes begins from a snapshot. */
    private static final int SNAPSHOT_BLOCKS = 32;

    private static final int GROUPS_PER_FIRST_BYTE = 256;

    private final SplittableRandom keys;
    private final List<KeyPair> owners = new ArrayList<>();
    private final List<Limits.Mining> miners = new ArrayList<>();
    private final List<KeyPair> validators = new ArrayList<>();
    private final NetworkSpec spec;
    private final Optional<Invitation> invitation;
    private final Limits limits;
    private final double hashesPerSecond;

    public Participants(RandomStreams random, int peers, ConsensusSetup consensusSetup) {
        this(random, peers, consensusSetup, Limits.standard(), UnaryOperator.identity());
    }

    /**
     * @param limits of all peers, apart from mining and snapshots
     * @param rules changes the network spec
     */
    public Participants(
            RandomStreams random,
            int peers,
            ConsensusSetup consensusSetup,
            Limits limits,
            UnaryOperator<NetworkSpec> rules) {
        this.limits = limits;
        this.keys = random.stream("keys");
        SplittableRandom speeds = random.stream("mining speeds");
        double total = 0;
        for (int i = 0; i < peers; i++) {
            owners.add(SimulatedSpec.key(keys));
            double speed = speeds.nextDouble(1, 10);
            miners.add(mining(speed));
            total += speed;
        }
        this.hashesPerSecond = total;
        SplittableRandom stakes = random.stream("validators");
        for (int i = 0; i < consensusSetup.validators(); i++) {
            validators.add(SimulatedSpec.key(stakes));
        }
        NetworkSpec byWork = SimulatedSpec.spec(Simulation.ORIGIN.toEpochMilli(), owners, total);
        NetworkSpec open = consensusSetup.hasVotes()
                ? SimulatedSpec.withVotes(byWork, consensusSetup, validators, operators())
                : byWork;
        this.spec = rules.apply(consensusSetup.isPrivate() ? SimulatedSpec.privately(open, operators()) : open);
        this.invitation = consensusSetup.isPrivate()
                ? Optional.of(invitation(spec, SimulatedSpec.key(random.stream("invitation")), owners.get(0)))
                : Optional.empty();
    }

    private static Limits.Mining mining(double hashesPerSecond) {
        return new Limits.Mining(hashesPerSecond, 1_000, 1_000);
    }

    public NetworkSpec spec() {
        return spec;
    }

    /** The network operators; two of these sign a recovery. */
    public List<KeyPair> operators() {
        return owners.subList(0, Math.min(OPERATORS, owners.size()));
    }

    /** The accounts that genesis funds. */
    public List<KeyPair> owners() {
        return owners;
    }

    /** The first peers: each mines and knows these trackers and seeds, and the first few peers as doors. */
    public List<PeerPlan> founders(List<String> trackers, List<Seed> seeds, int doors) {
        List<PeerPlan> founders = new ArrayList<>();
        for (int i = 0; i < owners.size(); i++) {
            founders.add(founder(i, trackers, seeds));
        }
        List<Door> capsule = founders.stream()
                .limit(doors)
                .map(plan -> new Door(NodeId.of(plan.key().publicKey()), plan.endpoint()))
                .toList();
        return founders.stream().map(plan -> plan.withDoors(capsule)).toList();
    }

    private PeerPlan founder(int index, List<String> trackers, List<Seed> seeds) {
        Limits founderLimits = limits.withMining(miners.get(index)).withSnapshots(SNAPSHOT_BLOCKS);
        return plan(index, founderLimits, trackers, seeds, List.of(), true);
    }

    /** A later peer that knows only these doors and does not mine. */
    public PeerPlan newcomer(int index, List<Door> doors) {
        return newcomer(index, List.of(), doors);
    }

    /** A later peer that knows what a capsule names and does not mine. */
    public PeerPlan newcomer(int index, List<String> trackers, List<Door> doors) {
        return plan(index, limits, trackers, List.of(), doors, false);
    }

    /** A newcomer that has this share of the total hash rate once it is told to mine. */
    public PeerPlan miner(int index, List<Door> doors, double share) {
        Limits minerLimits = limits.withMining(mining(hashesPerSecond * share / (1 - share)));
        return plan(index, minerLimits, List.of(), List.of(), doors, false);
    }

    /** An untrusted peer at this endpoint. */
    public PeerPlan untrusted(Endpoint at) {
        KeyPair key = SimulatedSpec.key(keys);
        return new PeerPlan(
                spec, key, limits, at, true, List.of(), List.of(), List.of(), false, Address.of(key.publicKey()));
    }

    /** A newcomer behind NAT: it can dial, and no peer can dial it. */
    public PeerPlan unreachable(int index, List<Door> doors) {
        return unreachable(index, List.of(), doors);
    }

    /** The same with what a capsule names. */
    public PeerPlan unreachable(int index, List<String> trackers, List<Door> doors) {
        return newcomer(index, trackers, doors).with(to -> {
            to.isReachable = false;
            to.advertised = List.of();
        });
    }

    private PeerPlan plan(
            int index, Limits ownLimits, List<String> trackers, List<Seed> seeds, List<Door> doors, boolean isMining) {
        KeyPair own = SimulatedSpec.key(keys);
        KeyPair key = index < validators.size() ? validators.get(index) : own;
        Address rewardTo = Address.of(SimulatedSpec.key(keys).publicKey());
        return new PeerPlan(spec, key, ownLimits, endpoint(index), true, trackers, seeds, doors, isMining, rewardTo)
                .with(to -> to.credential = invitation.map(known -> known.credentialOf(key.publicKey())));
    }

    /** Admits all newcomers of a private network. */
    private static Invitation invitation(NetworkSpec spec, KeyPair key, KeyPair admin) {
        Grant.Content content = new Grant.Content(
                spec.id(), key.publicKey(), MemberRole.MEMBER, Grant.USES_MAX, Height.of(1_000_000_000), "");
        return new Invitation(spec.membership().secret(), key.seed(), new Grant(content, List.of(content.sign(admin))));
    }

    /** Public addresses, each in a network group (/16) of its own: 11.0, 11.1 … 11.255, 12.0 and so on. */
    private static Endpoint endpoint(int index) {
        int first = 11 + index / GROUPS_PER_FIRST_BYTE;
        return new Endpoint(first + "." + index % GROUPS_PER_FIRST_BYTE + ".1.1", PORT);
    }
}
