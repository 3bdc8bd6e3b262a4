package org.kindling.tracker.directory.admission;

import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.admission.AdmissionTickets.Holder;
import org.kindling.tracker.directory.admission.AdmissionTickets.Ticket;
import org.kindling.tracker.directory.lease.Leases;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;

/**
 * Decides how long a new peer waits before a crowded directory lists it. Based on DISC-NG (Król et al., 2024), the
 * successor of TopDisc, the topic advertisement of Ethereum's discv5: the registrar answers with a ticket and a waiting
 * time. The time grows with the occupancy of the directory, the share of the same topic, and the number of similar
 * addresses.
 *
 * <pre>
 * wait       = max · x² · (share / 4 + 3 · similarity / 4)
 * x          = used part of the capacity beyond the free share, 0 to 1; capacity of leases or,
 *              for the first peer of a network, of networks
 * share      = leases of the same network among all leases, 0 to 1
 * similarity = occupancy of the most crowded prefix of the address ({@link AddressPrefixTree}), 0 to 1
 * max        = 15 minutes
 * </pre>
 *
 * <p>DISC-NG uses {@code life / (1 - x)^10 · (share + similarity + 1e-7)}: every peer waits, and a full table admits
 * none. Rationale for the square, which starts at half the capacity and has an upper bound: a tracker with free
 * capacity makes no peer wait, an honest peer from a sparse prefix waits at most a quarter of the maximum, and a full
 * directory still admits peers by evicting from the most crowded prefix.
 *
 * <p>The address weighs three times as much as the network. Rationale: most trackers serve one network, and network ids
 * cost nothing.
 *
 * <p>If the required time has grown when the peer returns, the time waited so far counts, and a new ticket covers the
 * rest.
 */
public record AdmissionQueue(DirectoryLimits limits, Leases leases, AdmissionTickets admissionTickets) {
    private static final long SECOND_MILLIS = 1_000;

    /** The remaining waiting time, and the ticket that proves the time waited so far. */
    public record Wait(long remainingMillis, Bytes ticket) {}

    /** Empty if the peer can be listed now. */
    public Optional<Wait> requiredWait(VerifiedAnnounce announce, SeenHost seen, long nowMillis) {
        if (announce.announce().occasion() == Occasion.STOPPED) {
            return Optional.empty();
        }
        Holder holder = new Holder(announce.node(), seen, announce.record().network());
        long waitMillis = waitMillis(holder);
        if (waitMillis < SECOND_MILLIS) {
            return Optional.empty();
        }
        long sinceMillis = validTicket(announce.announce().ticket(), holder, nowMillis)
                .map(Ticket::sinceMillis)
                .orElse(nowMillis);
        long dueMillis = sinceMillis + waitMillis;
        if (nowMillis >= dueMillis) {
            return Optional.empty();
        }
        Bytes ticket = admissionTickets.issue(new Ticket(sinceMillis, dueMillis), holder);
        return Optional.of(new Wait(dueMillis - nowMillis, ticket));
    }

    /** An expired ticket is ignored; one that is presented too early keeps its start time. */
    private Optional<Ticket> validTicket(Bytes given, Holder holder, long nowMillis) {
        return admissionTickets
                .read(given, holder)
                .filter(ticket -> ticket.sinceMillis() <= nowMillis)
                .filter(ticket ->
                        nowMillis <= ticket.dueMillis() + limits.queue().windowMillis());
    }

    private long waitMillis(Holder holder) {
        int listed = leases.namedSize();
        int ofNetwork = leases.swarm(holder.network()).size();
        double crowding = crowding((double) listed / limits.leasesMax());
        if (ofNetwork == 0) {
            crowding = Math.max(crowding, crowding((double) leases.networks() / limits.networksMax()));
        }
        if (crowding == 0) {
            return 0;
        }
        double share = listed == 0 ? 0 : Math.min(1, (double) ofNetwork / listed);
        double weight = share / 4 + 3 * leases.similarity(holder.seen()) / 4;
        return Math.round(limits.queue().waitMillisMax() * crowding * crowding * weight);
    }

    /** The used part of the capacity beyond the free share. */
    private double crowding(double taken) {
        double free = limits.queue().freePercent() / 100.0;
        return Math.max(0, Math.min(1, (taken - free) / (1 - free)));
    }
}
