package org.kindling.peer.core;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.core.discovery.source.LedgerRecords;
import org.kindling.peer.core.session.ExpiredLink;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Height;

/**
 * The timed components of one peer, in the order in which they run after an event.
 *
 * <p>Heavy {@link BulkTraffic} shares one round of them among many events. A round is only postponed, never left out,
 * so no component has to know which events concern it (decision 48).
 */
final class Timers {
    /** The longest time from one round to a postponed one. */
    static final long POSTPONED_MILLIS_MAX = 25;

    /** Wake-up interval after shutdown, when nothing is due any more. */
    private static final long ASLEEP_MILLIS = 3_600_000;

    private final PeerComponents peer;
    private final Handlers handlers;
    private final List<Timer> timers;
    private long postponedUntilMillis;

    /**
     * @param wake does what is due at the given time
     * @param deadline from the present time to the latest time of the next call
     */
    private record Timer(LongConsumer wake, LongUnaryOperator deadline) {
        static Timer of(LongConsumer wake, LongSupplier deadline) {
            return new Timer(wake, now -> deadline.getAsLong());
        }

        /** For work that can wait for the next step. */
        static Timer withoutDeadline(LongConsumer wake) {
            return new Timer(wake, now -> Long.MAX_VALUE);
        }

        Timer onlyWhile(BooleanSupplier isActive) {
            return new Timer(
                    now -> {
                        if (isActive.getAsBoolean()) {
                            wake.accept(now);
                        }
                    },
                    now -> isActive.getAsBoolean() ? deadline.applyAsLong(now) : Long.MAX_VALUE);
        }
    }

    Timers(PeerComponents peer, Handlers handlers) {
        this.peer = peer;
        this.handlers = handlers;
        BooleanSupplier isWritable = () -> !peer.storage.isBroken();
        BooleanSupplier hasRecord = peer.ownRecord::isIssued;
        this.timers = List.of(
                Timer.of(peer.storage::wake, peer.storage::nextDeadline),
                Timer.of(now -> peer.ownRecord.wake(now, peer.out), peer.ownRecord::nextDeadline)
                        .onlyWhile(isWritable),
                Timer.of(handlers.links::wake, peer.sessions::nextDeadline),
                Timer.of(this::traverse, peer.traversal::nextDeadlineMillis).onlyWhile(hasRecord),
                Timer.of(this::discover, peer.discovery::nextDeadline).onlyWhile(hasRecord),
                Timer.of(this::standIn, peer.discovery.standIn()::nextDeadline).onlyWhile(hasRecord),
                Timer.withoutDeadline(now -> updateOwnRecord()),
                Timer.withoutDeadline(now -> peer.clock.wake(now, peer.out)),
                Timer.withoutDeadline(peer.witness::wake),
                Timer.withoutDeadline(peer.stall::wake),
                Timer.of(this::gossip, peer.gossip::nextDeadlineMillis),
                Timer.of(handlers.ownTransactions::wake, handlers.ownTransactions::nextDeadlineMillis),
                Timer.of(handlers.members::wake, handlers.members::nextDeadline),
                Timer.withoutDeadline(handlers.carriers::wake),
                Timer.of(now -> peer.rules.wake(now, isWritable.getAsBoolean()), peer.rules::nextDeadline),
                Timer.withoutDeadline(this::followFinality),
                Timer.of(handlers.certificates::wake, handlers.certificates::nextDeadlineMillis),
                Timer.withoutDeadline(now -> peer.exits.wake()),
                Timer.withoutDeadline(handlers.maintenance::tidy),
                Timer.of(this::expireCompactBlocks, peer.compactBlocks::nextDeadlineMillis),
                new Timer(handlers.snapshotJoin::wake, handlers.snapshotJoin::nextDeadlineMillis).onlyWhile(isWritable),
                new Timer(handlers.backfill::wake, handlers.backfill::nextDeadlineMillis).onlyWhile(isWritable),
                new Timer(this::sync, peer.sync::nextDeadlineMillis),
                Timer.withoutDeadline(now -> handlers.maintenance.writeDue()),
                Timer.withoutDeadline(handlers.blocks::requestMissing).onlyWhile(isWritable),
                Timer.withoutDeadline(handlers.damagedBlocks::request).onlyWhile(isWritable),
                Timer.of(handlers.production::wake, handlers.production::nextDeadline),
                Timer.of(
                        now -> handlers.watch.wake(now, handlers.production::canVote, handlers.ownVotes::toldWait),
                        handlers.watch::nextDeadline),
                new Timer(this::exchangeFiles, handlers.files::nextDeadlineMillis));
    }

    /** Runs every component whose deadline has passed. */
    void wake(long nowMillis) {
        if (!handlers.links.isLeaving()) {
            for (Timer timer : timers) {
                timer.wake().accept(nowMillis);
            }
        }
    }

    /** Ends a round. */
    long nextDeadlineMillis(long nowMillis) {
        if (handlers.links.isLeaving()) {
            return nowMillis + ASLEEP_MILLIS;
        }
        long next = Long.MAX_VALUE;
        for (Timer timer : timers) {
            next = Math.min(next, timer.deadline().applyAsLong(nowMillis));
        }
        postponedUntilMillis = Math.min(next, nowMillis + POSTPONED_MILLIS_MAX);
        return next;
    }

    /** Whether the next round can be postponed. What has left the mempool is followed up before any other event. */
    boolean canWait(long nowMillis) {
        return nowMillis < postponedUntilMillis && !peer.mempool.hasRemoved() && !handlers.links.isLeaving();
    }

    /** In place of a round that is postponed. */
    void wakeFiles(long nowMillis) {
        exchangeFiles(nowMillis);
        postponedUntilMillis = Math.min(postponedUntilMillis, handlers.files.nextDeadlineMillis(nowMillis));
    }

    long postponedUntilMillis() {
        return postponedUntilMillis;
    }

    private void discover(long nowMillis) {
        peer.secret.follow(peer.discovery, nowMillis);
        for (ExpiredLink spare : peer.discovery.wake(nowMillis, peer.discoveryContext(), peer.out)) {
            handlers.links.close(spare.link(), spare.reason(), nowMillis);
        }
        handlers.records.check(
                Optional.empty(),
                LedgerRecords.SOURCE,
                peer.discovery.ledgerRecords().take(),
                nowMillis);
    }

    private void standIn(long nowMillis) {
        PeerRecord own = peer.ownRecord.current();
        Height tip = peer.chain.tip().height();
        peer.discovery.standIn().wake(nowMillis, own, peer.localAddress, tip, peer.chain::headerAt, peer.out);
    }

    private void updateOwnRecord() {
        if (peer.ownRecord.takeAddressNews()) {
            handlers.discoveryRequests.announceOwnRecord();
        }
        peer.ownRecord.offer(peer.roles());
    }

    private void gossip(long nowMillis) {
        for (LinkId late : peer.gossip.wake(nowMillis, peer.out)) {
            handlers.links.penalise(late, Fault.BROKEN_PROMISE, nowMillis);
        }
        peer.gossip.confirm(peer.chain.headHeader(), nowMillis, peer.out);
    }

    private void traverse(long nowMillis) {
        peer.traversal.wake(nowMillis);
        peer.traversal.takeRedial().ifPresent(link -> handlers.links.close(link, Fault.TEST_CALL, nowMillis));
    }

    private void exchangeFiles(long nowMillis) {
        for (LinkId forger : handlers.files.wake(nowMillis)) {
            handlers.links.penalise(forger, Fault.PIECE_FORGED, nowMillis);
        }
    }

    private void sync(long nowMillis) {
        peer.sync.expectBlocks(peer.isBlockExpected());
        peer.sync.wake(nowMillis, peer.out);
    }

    private void followFinality(long nowMillis) {
        if (peer.finality.wake(nowMillis, peer.rest.quietSlot(), !peer.storage.isBroken(), peer.out)
                && peer.stall.isVoteDue(peer.setup.spec().slotAt(nowMillis))) {
            handlers.certificates.announce();
        }
    }

    private void expireCompactBlocks(long nowMillis) {
        for (LinkId late : peer.compactBlocks.takeExpired(nowMillis)) {
            handlers.links.penalise(late, Fault.BROKEN_PROMISE, nowMillis);
        }
    }
}
