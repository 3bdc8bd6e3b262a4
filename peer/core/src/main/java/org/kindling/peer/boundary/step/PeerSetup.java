package org.kindling.peer.boundary.step;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.RenewedSecret;

/**
 * Configuration and dependencies of a peer.
 *
 * @param key the node key
 * @param reachableAt endpoints to advertise in the peer record; empty if the peer is unreachable or its address unknown
 * @param openPort port for links from other machines; 0 if there is none, or if its address must stay secret
 * @param trackers URLs ({@link org.kindling.protocol.announce.TrackerUrl}), tried in order of tiers
 * @param seeds additional sources of addresses, in order of trust
 * @param doors peers named by a capsule
 * @param records signed records from a capsule file
 * @param trackerService whether to answer announces; always off in a private network, because trackers answer everyone
 * @param isMining whether to produce blocks from the start
 * @param validator key for votes, and for blocks where validators produce them; unused without a stake
 * @param rewardTo receiver of rewards and fees of produced blocks
 * @param credential admits this peer to a network with members; empty if it has none
 * @param random the only source of randomness
 * @param isPunching whether the peer may be behind NAT and punches holes; needs an open port
 * @param rulesVersionMax the latest version of the rules that the peer knows; lower only to simulate an earlier release
 * @param vouched the block that its capsule names
 * @param renewed the secret for trackers that its invitation names
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record PeerSetup(
        NetworkSpec spec,
        KeyPair key,
        Limits limits,
        List<Endpoint> reachableAt,
        int openPort,
        List<String> trackers,
        List<Seed> seeds,
        List<Door> doors,
        List<PeerRecord> records,
        TrackerService trackerService,
        boolean isMining,
        KeyPair validator,
        Address rewardTo,
        String agent,
        Optional<Credential> credential,
        RandomGenerator random,
        Archive archive,
        boolean isPunching,
        int rulesVersionMax,
        Optional<VouchedBlock> vouched,
        Optional<RenewedSecret> renewed) {

    public PeerSetup {
        Check.argument(openPort >= 0 && openPort <= 65_535, "port %s is outside 0..65535", openPort);
        trackerService = spec.membership().isPrivate() ? TrackerService.OFF : trackerService;
        isPunching = isPunching && openPort > 0;
        reachableAt = List.copyOf(reachableAt);
        trackers = List.copyOf(trackers);
        seeds = List.copyOf(seeds);
        doors = List.copyOf(doors);
        records = List.copyOf(records);
    }

    /**
     * A peer that has no address and an empty disk, knows no other peers and makes no blocks. Its key is also that of
     * its validator and its account.
     */
    public static PeerSetup of(NetworkSpec spec, KeyPair key, RandomGenerator random) {
        return new PeerSetup(
                spec,
                key,
                Limits.standard(),
                List.of(),
                /* openPort= */ 0,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                TrackerService.STANDBY,
                /* isMining= */ false,
                key,
                Address.of(key.publicKey()),
                "kindling",
                /* credential= */ Optional.empty(),
                random,
                block -> Optional.empty(),
                /* isPunching= */ false,
                RuleSet.LATEST_VERSION,
                /* vouched= */ Optional.empty(),
                /* renewed= */ Optional.empty());
    }

    /** A copy with some components changed. */
    public PeerSetup with(Consumer<Changes> change) {
        Changes to = new Changes();
        change.accept(to);
        return new PeerSetup(
                to.spec,
                to.key,
                to.limits,
                to.reachableAt,
                to.openPort,
                to.trackers,
                to.seeds,
                to.doors,
                to.records,
                to.trackerService,
                to.isMining,
                to.validator,
                to.rewardTo,
                to.agent,
                to.credential,
                to.random,
                to.archive,
                to.isPunching,
                to.rulesVersionMax,
                to.vouched,
                to.renewed);
    }

    /** The components by name; each starts with the value of this record. */
    public final class Changes {
        public NetworkSpec spec = PeerSetup.this.spec;
        public KeyPair key = PeerSetup.this.key;
        public Limits limits = PeerSetup.this.limits;
        public List<Endpoint> reachableAt = PeerSetup.this.reachableAt;
        public int openPort = PeerSetup.this.openPort;
        public List<String> trackers = PeerSetup.this.trackers;
        public List<Seed> seeds = PeerSetup.this.seeds;
        public List<Door> doors = PeerSetup.this.doors;
        public List<PeerRecord> records = PeerSetup.this.records;
        public TrackerService trackerService = PeerSetup.this.trackerService;
        public boolean isMining = PeerSetup.this.isMining;
        public KeyPair validator = PeerSetup.this.validator;
        public Address rewardTo = PeerSetup.this.rewardTo;
        public String agent = PeerSetup.this.agent;
        public Optional<Credential> credential = PeerSetup.this.credential;
        public RandomGenerator random = PeerSetup.this.random;
        public Archive archive = PeerSetup.this.archive;
        public boolean isPunching = PeerSetup.this.isPunching;
        public int rulesVersionMax = PeerSetup.this.rulesVersionMax;
        public Optional<VouchedBlock> vouched = PeerSetup.this.vouched;
        public Optional<RenewedSecret> renewed = PeerSetup.this.renewed;
    }
}
