package org.kindling.peer.core;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Action;
import org.kindling.peer.boundary.Actor;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.Event;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerSetup;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.RecoveredState;
import org.kindling.peer.boundary.Step;
import org.kindling.peer.core.discovery.source.LedgerRecords;
import org.kindling.peer.core.session.ExpiredLink;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Height;

/**
 * A peer as a deterministic state machine: {@link #step} handles one event and returns the resulting actions.
 *
 * <p>Equal events at equal times give equal actions: apart from the objects in the setup there is no clock, thread,
 * socket, disk, logger or randomness.
 *
 * <p>Components, from the network inwards: {@code session} (handshake, limits, penalties), {@code discovery} (peers to
 * dial), {@code gossip} (relay), {@code validation} (signatures), {@code mempool} (waiting transactions), {@code chain}
 * and {@code consensus} (valid blocks, fork choice), {@code sync} (missing blocks). They do not know each other; the
 * handlers in this package connect them.
 */
public final class Peer implements Actor {
    /** Wake-up interval after shutdown, when nothing is due any more. */
    private static final long ASLEEP_MILLIS = 3_600_000;

    private final PeerComponents components;
    private final Handlers handlers;
    private final StorageRecovery storageRecovery;
    private final ValidatorExits exits;
    private final PeerView view;
    private long nowMillis;

    /** @param now start time; no step may be earlier */
    public Peer(PeerSetup setup, RecoveredState recoveredState, Instant now) {
        this.nowMillis = now.toEpochMilli();
        this.components = new PeerComponents(setup, recoveredState, nowMillis);
        this.handlers = Handlers.of(components, recoveredState, nowMillis);
        this.storageRecovery = new StorageRecovery(components);
        this.exits = new ValidatorExits(components, recoveredState.lastSigned());
        this.view = new CurrentPeerView(components, handlers, exits, () -> nowMillis);
        handlers.transactions().restore(recoveredState);
        handlers.records().check(Optional.empty(), "capsule", setup.records(), nowMillis);
    }

    @Override
    public PeerView view() {
        return view;
    }

    /**
     * Handles one event.
     *
     * @param now never earlier than in the previous step
     */
    @Override
    public Step step(Instant now, Event event) {
        long millis = now.toEpochMilli();
        Check.invariant(millis >= nowMillis, "time decreased from %s to %s", nowMillis, millis);
        nowMillis = millis;
        components.finality.advanceTo(nowMillis);
        event.visit(new EventDispatcher(components, handlers, storageRecovery, nowMillis));
        wake();
        List<Action> actions = components.out.drain();
        for (Action action : actions) {
            if (action instanceof Action.Send send) {
                components.sessions.sent(send.link(), send.message(), nowMillis);
            }
        }
        return new Step(actions, Instant.ofEpochMilli(Math.max(nextDeadlineMillis(), nowMillis + 1)));
    }

    /** Runs every component whose deadline has passed. */
    private void wake() {
        if (components.isLeaving) {
            return;
        }
        storageRecovery.wake(nowMillis);
        if (!components.isStorageBroken) {
            components.ownRecord.wake(nowMillis, components.out);
        }
        handlers.linkLifecycle().wake(nowMillis);
        if (components.ownRecord.isIssued()) {
            for (ExpiredLink spare :
                    components.discovery.wake(nowMillis, components.discoveryContext(), components.out)) {
                handlers.linkLifecycle().close(spare.link(), spare.reason(), nowMillis);
            }
            List<PeerRecord> anchored = components.discovery.ledgerRecords().take();
            handlers.records().check(Optional.empty(), LedgerRecords.SOURCE, anchored, nowMillis);
            standIn();
        }
        if (components.ownRecord.takeAddressNews()) {
            handlers.requests().announceOwnRecord();
        }
        components.ownRecord.offer(components.roles());
        components.clock.wake(nowMillis, components.out);
        for (LinkId late : components.gossip.wake(nowMillis, components.out)) {
            handlers.linkLifecycle().penalise(late, Fault.BROKEN_PROMISE, nowMillis);
        }
        components.gossip.confirm(components.chain.headHeader(), nowMillis, components.out);
        handlers.transactions().wake(nowMillis);
        handlers.members().wake(nowMillis, handlers.transactions());
        handlers.carriers().wake(nowMillis);
        if (components.finality.wake(nowMillis, !components.isStorageBroken, components.out)) {
            handlers.certificates().announce();
        }
        exits.wake();
        handlers.blocks().wake(nowMillis);
        handlers.blocks().requestMissing(nowMillis);
        produce();
    }

    private void standIn() {
        PeerRecord own = components.ownRecord.current();
        Height tip = components.chain.tip().height();
        components
                .discovery
                .standIn()
                .wake(nowMillis, own, components.localAddress, tip, components.chain::headerAt, components.out);
    }

    private long nextDeadlineMillis() {
        if (components.isLeaving) {
            return nowMillis + ASLEEP_MILLIS;
        }
        long next = components.isStorageBroken ? storageRecovery.nextDeadline() : components.ownRecord.nextDeadline();
        next = Math.min(next, components.sessions.nextDeadline());
        if (components.ownRecord.isIssued()) {
            next = Math.min(next, components.discovery.nextDeadline());
            next = Math.min(next, components.discovery.standIn().nextDeadline());
        }
        next = Math.min(next, components.gossip.nextDeadlineMillis());
        next = Math.min(next, components.compactBlocks.nextDeadlineMillis());
        next = Math.min(next, components.sync.nextDeadlineMillis(nowMillis));
        next = Math.min(next, handlers.transactions().nextDeadlineMillis());
        next = Math.min(next, handlers.members().nextDeadline());
        next = Math.min(next, handlers.ownVotes().nextDeadline());
        return Math.min(next, components.producer.nextDeadline());
    }

    /**
     * Starts or pauses block production, and produces what is due.
     *
     * <p>Rationale: production pauses while syncing, because a block on an old parent is useless, and while an own
     * block is imported, because two blocks of one producer at one height would split the network. Otherwise it
     * continues on the applied head, whatever the known headers are (as in Bitcoin Core). A validator that does not
     * know yet what its key has signed would create a second history.
     */
    private void produce() {
        boolean isFit =
                !components.sync.isCatchingUp(nowMillis) && !components.isStorageBroken && !components.clock.isOff();
        boolean isHistoryMissing = ConsensusKind.of(components.setup.spec()) == ConsensusKind.STAKE
                && handlers.ownVotes().isHistoryMissing();
        if (isFit && !isHistoryMissing && !handlers.blocks().isImportingOwn()) {
            components.producer.resume();
        } else {
            components.producer.pause();
        }
        components.producer.wake(nowMillis, components.out).ifPresent(handlers.blocks()::produced);
        handlers.ownVotes().wake(nowMillis, isFit);
    }
}
