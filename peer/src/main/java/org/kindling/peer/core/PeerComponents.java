package org.kindling.peer.core;

import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Outbox;
import org.kindling.peer.boundary.PeerSetup;
import org.kindling.peer.boundary.RecoveredState;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.Producer;
import org.kindling.peer.core.consensus.Templates;
import org.kindling.peer.core.consensus.pow.Miner;
import org.kindling.peer.core.consensus.stake.Proposer;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.discovery.DiscoveryContext;
import org.kindling.peer.core.discovery.selfaddress.LocalAddress;
import org.kindling.peer.core.discovery.selfaddress.OwnRecord;
import org.kindling.peer.core.gossip.CompactBlocks;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.BlockTemplates;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.session.ClockWatch;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.sync.Sync;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Components and configuration of one peer. Components do not know each other; {@link Peer} and its handlers connect
 * them.
 */
final class PeerComponents {
    /** Block intervals without a new block after which a random link is asked for headers. */
    private static final int QUIET_INTERVALS = 3;

    final PeerSetup setup;
    final NodeId self;
    final NetworkId network;
    /** The id in peer records and on links; differs from {@link #network} if that is secret. */
    final NetworkId announced;

    final Outbox out = new Outbox();
    final PendingOperations pendingOperations = new PendingOperations();
    final Sessions sessions;
    final ClockWatch clock;
    final Discovery discovery;
    final LocalAddress localAddress;
    final OwnRecord ownRecord;
    final Gossip gossip;
    final CompactBlocks compactBlocks;
    final Mempool mempool;
    final OwnTransactions own = new OwnTransactions();
    final Chain chain;
    final Sync sync;
    final Finality finality;
    final Producer producer;
    final SlotLoadMonitor slotLoad;
    final CongestionControl congestion;
    final SubmissionRate submissionRate;
    /** Whether the disk refuses writes; set and cleared by {@link StorageRecovery}. */
    boolean isStorageBroken;
    /** Set once when the operator stops this peer. */
    boolean isLeaving;

    PeerComponents(PeerSetup setup, RecoveredState recoveredState, long nowMillis) {
        Limits limits = setup.limits();
        this.setup = setup;
        this.self = NodeId.of(setup.key().publicKey());
        this.network = setup.spec().id();
        this.announced = setup.spec().announcedId();
        this.sessions = new Sessions(self, announced, limits, setup.random());
        recoveredState.addressBook().bans().forEach(sessions.bans()::add);
        this.discovery = new Discovery(self, setup, recoveredState.addressBook(), setup.random());
        this.localAddress = new LocalAddress(setup.reachableAt(), setup.openPort());
        this.gossip = new Gossip(limits.gossip(), setup.random(), nowMillis);
        this.compactBlocks = new CompactBlocks(limits.gossip());
        this.mempool = new Mempool(setup.spec(), limits.mempool());
        this.chain = new Chain(setup.spec(), limits, setup.archive(), recoveredState);
        this.clock = new ClockWatch(sessions, discovery::hasEverAnswered, chain.futureMillisMax());
        this.finality = new Finality(setup.spec(), chain, recoveredState, pendingOperations);
        this.sync = new Sync(limits.sync(), chain, setup.random(), quietMillis(setup.spec()), nowMillis);
        this.producer = producer(nowMillis);
        this.slotLoad =
                new SlotLoadMonitor(setup.spec(), chain, setup.validator().publicKey(), nowMillis);
        this.congestion = new CongestionControl(slotMillis(setup.spec()));
        this.submissionRate = new SubmissionRate(slotMillis(setup.spec()));
        if (setup.isMining()) {
            producer.start();
        }
        this.ownRecord = new OwnRecord(setup, localAddress, recoveredState.recordSequence(), roles(), nowMillis);
    }

    private Producer producer(long nowMillis) {
        Templates templates = new BlockTemplates(
                setup.spec(),
                chain,
                mempool,
                () -> congestion.nextBlockBytesMax(mempool.bytes(), unsentBytes()),
                () -> finality.book().votesForBlocks(),
                () -> finality.guilt());
        return switch (ConsensusKind.of(setup.spec())) {
            case PROOF_OF_WORK ->
                new Miner(templates, setup.rewardTo(), setup.limits().mining(), setup.random());
            case STAKE ->
                new Proposer(
                        setup.spec(),
                        templates,
                        chain::votesInBlocks,
                        () -> congestion.standInWaitMillis(mempool.bytes(), unsentBytes()),
                        setup.validator(),
                        setup.rewardTo(),
                        nowMillis);
        };
    }

    /** Roles to advertise in the peer record. */
    List<Role> roles() {
        List<Role> roles = new ArrayList<>(List.of(Role.FULL));
        if (producer.isRunning()) {
            roles.add(Role.PRODUCER);
        }
        if (discovery.standIn().isServing()) {
            roles.add(Role.TRACKER);
        }
        return roles;
    }

    /** What discovery needs to know of the other components. */
    DiscoveryContext discoveryContext() {
        return new DiscoveryContext(ownRecord.current(), sessions, chain.tip(), chain.bestHeader(), chain::block);
    }

    private static long slotMillis(NetworkSpec spec) {
        return ConsensusKind.of(spec) == ConsensusKind.STAKE ? spec.voting().slotMillis() : 0;
    }

    private static long quietMillis(NetworkSpec spec) {
        return QUIET_INTERVALS * spec.blockIntervalMillis();
    }

    /** Size of the transactions that links could not take yet; 0 for a validator that needs no other votes. */
    long unsentBytes() {
        return unlessAlone(gossip.unsentBytes());
    }

    /** The estimated time until they are sent. */
    long unsentMillis(long nowMillis) {
        return unlessAlone(gossip.unsentMillis(nowMillis));
    }

    private long unlessAlone(long unsent) {
        return unsent > 0 && isSupermajorityAlone() ? 0 : unsent;
    }

    /** Whether the votes of the local key alone make a checkpoint final. */
    boolean isSupermajorityAlone() {
        return chain.votesInBlocks()
                .voters()
                .isSupermajority(List.of(setup.validator().publicKey()));
    }
}
