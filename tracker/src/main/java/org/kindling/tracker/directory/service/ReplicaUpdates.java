package org.kindling.tracker.directory.service;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.Lease;
import org.kindling.tracker.directory.lease.Leases;
import org.kindling.tracker.directory.lease.RecentDepartures;
import org.kindling.tracker.directory.lease.RecordUpdate;
import org.kindling.tracker.directory.lease.RecordUpdate.Presence;
import org.kindling.tracker.directory.lease.ReplySigner;
import org.kindling.tracker.directory.swarm.PendingUpdates;

/**
 * Replication with other directories: queues local updates and applies remote ones.
 *
 * <p>Remote updates follow the same rules as local announces, so that directories with the same updates, in any order,
 * converge to the same list. The higher sequence wins. For equal records the later update wins, except that an update
 * from an address that the record contains wins over one from another address; no other address can move or end a lease
 * ({@link Directory}). All limits apply.
 *
 * <p>A departure is remembered for the time of a lease and is overridden by the same rules. Rationale: otherwise the
 * result would depend on whether the departure or the update before it arrives first.
 *
 * <p>A remote update does not count as a local announce. Rationale: a peer that switches to this tracker must not be
 * rejected as too early.
 */
final class ReplicaUpdates {
    private final DirectoryLimits limits;
    private final GroupRule groups;
    private final ReplySigner replySigner;
    private final Leases leases;
    private final RecentDepartures<PendingUpdates.Peer, RecordUpdate> recentDepartures = new RecentDepartures<>();
    private @Nullable PendingUpdates pendingUpdates;

    ReplicaUpdates(DirectoryLimits limits, GroupRule groups, ReplySigner replySigner, Leases leases) {
        this.limits = limits;
        this.groups = groups;
        this.replySigner = replySigner;
        this.leases = leases;
    }

    void publishTo(PendingUpdates queue) {
        pendingUpdates = queue;
    }

    /** Whether the peer has left recently with a record of a higher sequence. */
    boolean isOutdated(PeerRecord record, long nowMillis) {
        return departure(record, nowMillis)
                .filter(last -> last.record().sequence() > record.sequence())
                .isPresent();
    }

    /** A departure is forgotten after the time of a lease, when all earlier updates have expired too. */
    private Optional<RecordUpdate> departure(PeerRecord record, long nowMillis) {
        return recentDepartures
                .find(PendingUpdates.Peer.of(record))
                .filter(last -> last.atMillis() + limits.rhythm().leaseMillis() > nowMillis);
    }

    /** Queues the state of a lease after an announce or a dial-back, unless it is not named to others here either. */
    void publish(Lease lease) {
        if (pendingUpdates != null && lease.isNamed()) {
            Presence presence = lease.isVetted() ? Presence.VETTED : Presence.LISTED;
            pendingUpdates.add(new RecordUpdate(lease.record(), lease.seen(), presence, lease.lastSeenMillis()));
        }
    }

    /** Queues and remembers a departure. */
    void publishDeparture(PeerRecord record, SeenHost seen, long nowMillis) {
        if (pendingUpdates != null) {
            RecordUpdate departure = new RecordUpdate(record, seen, Presence.LEFT, nowMillis);
            recentDepartures.add(PendingUpdates.Peer.of(record), departure);
            pendingUpdates.add(departure);
        }
    }

    /**
     * Applies an update from another directory.
     *
     * @return whether it changed anything
     */
    boolean apply(RecordUpdate update, long nowMillis) {
        RecordUpdate received = update.later(Math.min(0, nowMillis - update.atMillis()));
        PeerRecord record = received.record();
        Optional<Lease> held = leases.find(record.network(), record.nodeId());
        Optional<RecordUpdate> lastDeparture = departure(record, nowMillis);
        if (received.presence() == Presence.LEFT) {
            boolean isAccepted =
                    held.filter(lease -> !endsLease(received, lease)).isEmpty()
                            && lastDeparture
                                    .filter(before -> !supersedes(received, before))
                                    .isEmpty();
            if (isAccepted) {
                recentDepartures.add(PendingUpdates.Peer.of(record), received);
                held.ifPresent(leases::remove);
            }
            return isAccepted && held.isPresent();
        }
        boolean isAccepted = held.filter(lease -> !replaces(received, lease)).isEmpty()
                && lastDeparture.filter(before -> !supersedes(received, before)).isEmpty();
        return isAccepted && list(received, held, nowMillis);
    }

    private static boolean replaces(RecordUpdate received, Lease held) {
        if (received.record().sequence() != held.record().sequence()) {
            return received.record().sequence() > held.record().sequence();
        }
        boolean hasSourceAddress = hasSourceAddress(received);
        if (hasSourceAddress != held.hasSourceAddress()) {
            return hasSourceAddress;
        }
        return received.atMillis() >= held.lastSeenMillis()
                && (hasSourceAddress || received.seen().equals(held.seen()));
    }

    private static boolean endsLease(RecordUpdate departure, Lease held) {
        if (departure.record().sequence() != held.record().sequence()) {
            return departure.record().sequence() > held.record().sequence();
        }
        return departure.atMillis() >= held.lastSeenMillis()
                && (hasSourceAddress(departure) || (departure.seen().equals(held.seen()) && !held.hasSourceAddress()));
    }

    private static boolean supersedes(RecordUpdate received, RecordUpdate departure) {
        if (received.record().sequence() != departure.record().sequence()) {
            return received.record().sequence() > departure.record().sequence();
        }
        return received.atMillis() > departure.atMillis()
                || (hasSourceAddress(received) && !hasSourceAddress(departure));
    }

    private static boolean hasSourceAddress(RecordUpdate received) {
        return Lease.recordContains(received.record(), received.seen());
    }

    private boolean list(RecordUpdate received, Optional<Lease> held, long nowMillis) {
        long untilMillis = Math.min(
                received.atMillis() + limits.rhythm().leaseMillis(),
                received.record().expiryMillis());
        if (untilMillis <= nowMillis) {
            return false;
        }
        Lease fresh = new Lease(
                received.record(),
                received.record().nodeId(),
                received.seen(),
                groups.groupOf(received.seen()),
                false,
                held.map(Lease::listedSinceMillis).orElseGet(() -> replySigner.monotonicMillis(nowMillis)),
                held.map(Lease::announcedAtMillis).orElse(Lease.NEVER),
                received.atMillis(),
                untilMillis);
        return leases.put(fresh.vetted(received.presence() == Presence.VETTED && fresh.canBeVetted()))
                .isEmpty();
    }
}
