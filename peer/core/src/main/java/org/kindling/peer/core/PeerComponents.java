package org.kindling.peer.core;

import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.congestion.Backpressure;
import org.kindling.peer.core.congestion.SlotLoadMonitor;
import org.kindling.peer.core.consensus.Producer;
import org.kindling.peer.core.consensus.pow.Miner;
import org.kindling.peer.core.consensus.stake.Proposer;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.discovery.selfaddress.LocalAddress;
import org.kindling.peer.core.discovery.selfaddress.OwnRecord;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.gossip.CompactBlocks;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.membership.AbsentPeers;
import org.kindling.peer.core.membership.TrackerSecret;
import org.kindling.peer.core.mempool.BlockTemplates;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.operation.StorageRetry;
import org.kindling.peer.core.rules.LongStall;
import org.kindling.peer.core.rules.Rest;
import org.kindling.peer.core.rules.RuleHandler;
import org.kindling.peer.core.session.ClockWatch;
import org.kindling.peer.core.session.CommonTime;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.sync.Sync;
import org.kindling.peer.core.transaction.FinalHeight;
import org.kindling.peer.core.transaction.OwnTransactions;
import org.kindling.peer.core.traversal.Traversal;
import org.kindling.peer.core.voting.Finality;
import org.kindling.peer.core.voting.TimeWitness;
import org.kindling.peer.core.voting.ValidatorExits;
import org.kindling.peer.core.voting.VoteParticipation;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The components of one peer. Only the classes that wire it see them all; each handler receives those that it uses.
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
    final PendingOperations operations = new PendingOperations();
    final Sessions sessions;
    final CommonTime time;
    final ClockWatch clock;
    final Discovery discovery;
    final LocalAddress localAddress;
    final Traversal traversal;
    final OwnRecord ownRecord;
    final Gossip gossip;
    final CompactBlocks compactBlocks;
    final Mempool mempool;
    final OwnTransactions own;
    final Chain chain;
    final TrackerSecret secret;
    final Sync sync;
    final Finality finality;
    final RuleHandler rules;
    final Rest rest;
    final LongStall stall;
    final TimeWitness witness;
    final BlockTemplates templates;
    final Producer producer;
    final SlotLoadMonitor slotLoad;
    final Backpressure backpressure;
    final FinalHeight finalHeight;
    final StorageRetry storage;
    final VoteParticipation participation;
    final ValidatorExits exits;
    final AbsentPeers absent;

    PeerComponents(PeerSetup setup, StoredState storedState, long nowMillis) {
        Limits limits = setup.limits();
        this.setup = setup;
        this.self = NodeId.of(setup.key().publicKey());
        this.network = setup.spec().id();
        this.announced = setup.spec().announcedId();
        this.sessions = new Sessions(self, announced, limits, setup.random());
        storedState.addressBook().bans().forEach(sessions.bans()::add);
        this.discovery = new Discovery(self, setup, storedState.addressBook(), setup.random());
        this.localAddress = new LocalAddress(setup.reachableAt(), setup.openPort(), setup.isPunching());
        this.gossip = new Gossip(limits.gossip(), setup.random(), nowMillis);
        this.compactBlocks = new CompactBlocks(limits.gossip());
        this.own = new OwnTransactions(limits.mempool());
        this.mempool = new Mempool(setup.spec(), limits.mempool());
        this.chain = new Chain(setup.spec(), limits, setup.archive(), storedState);
        chain.advanceTo(nowMillis);
        this.absent = new AbsentPeers(setup.spec(), chain, sessions, discovery.book());
        setup.vouched().ifPresent(chain::require);
        this.secret = new TrackerSecret(setup, chain);
        this.traversal = new Traversal(setup, sessions, discovery, localAddress, secret, out);
        if (storedState.recordSequence() > 0) {
            traversal.restarted(nowMillis);
        }
        this.time = new CommonTime(setup.spec(), sessions, gossip::hasLink);
        this.clock = new ClockWatch(sessions, time, discovery::hasEverAnswered, chain.futureMillisMax());
        this.finality = new Finality(setup.spec(), chain, storedState, operations);
        this.rules = new RuleHandler(setup, storedState.proposals(), chain, sessions, operations, out);
        this.rest = new Rest(setup.spec(), chain, mempool, this::hasMoreThanTransactions, nowMillis);
        this.stall = new LongStall(setup.spec(), chain, rest, sessions, nowMillis);
        this.witness = new TimeWitness(chain, rest, sessions, mempool, storedState.signatures());
        this.sync = new Sync(limits.sync(), chain, setup.random(), quietMillis(setup.spec()), nowMillis);
        this.backpressure = new Backpressure(setup, chain, mempool, gossip);
        this.templates = templates();
        this.producer = producer(nowMillis);
        this.slotLoad =
                new SlotLoadMonitor(setup.spec(), chain, setup.validator().publicKey(), nowMillis);

        if (setup.isMining()) {
            producer.start();
        }
        this.ownRecord = new OwnRecord(setup, localAddress, storedState.recordSequence(), roles(), nowMillis);
        this.storage = new StorageRetry(ownRecord, operations, out);
        this.finalHeight = new FinalHeight(setup.spec(), chain, finality);
        storedState.snapshot().ifPresent(finalHeight::startAt);
        this.participation = new VoteParticipation(
                chain,
                finality.book(),
                setup.spec().voting().checkpointSlots(),
                rest::wasRestingLately,
                stall::showsLife);
        this.exits = new ValidatorExits(setup, storedState.lastSigned(), chain, finality);
    }

    /** A proof of guilt may be known here alone, so only a peer that can include it expects a block for it. */
    private boolean hasMoreThanTransactions() {
        return rules.due().isPresent()
                || rules.needsVotes()
                || (!finality.guilt().isEmpty() || chain.isTied())
                        && chain.votesInBlocks().mayPropose(setup.validator().publicKey());
    }

    private BlockTemplates templates() {
        return new BlockTemplates(
                setup.spec(),
                chain,
                mempool,
                backpressure::nextBlockBytesMax,
                () -> finality.book().votesForBlocks(),
                () -> finality.guilt(),
                rules::due,
                rules::minedVersion);
    }

    private Producer producer(long nowMillis) {
        return switch (ConsensusKind.of(setup.spec())) {
            case PROOF_OF_WORK ->
                new Miner(
                        templates, setup.rewardTo(), setup.limits().mining(), setup.random(), rules::signalledVersion);
            case STAKE ->
                new Proposer(
                        setup.spec(),
                        templates,
                        chain::votesInBlocks,
                        backpressure::fallbackWaitMillis,
                        rest::nextBlockSlot,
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
        return new DiscoveryContext(
                ownRecord.current(), sessions, chain.tip(), chain.bestHeader(), chain::block, !isBlockExpected());
    }

    boolean isBlockExpected() {
        return !rest.isResting() && !stall.isPaused() && !witness.isMissing();
    }

    private static long quietMillis(NetworkSpec spec) {
        return QUIET_INTERVALS * spec.blockIntervalMillis();
    }
}
