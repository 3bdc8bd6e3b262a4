package org.kindling.peer.core.discovery.source;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Endpoint;

/** State of one configured tracker. */
final class KnownTracker {
    private final String name;
    private final boolean isFirstTier;
    private final @Nullable TrackerUrl bitTorrentUrl;
    private long nextTryMillis = Long.MAX_VALUE;
    private final boolean isOnThisMachine;
    private long queriedAtMillis;
    private long soonestMillis;
    private int failures;
    private boolean isPending;
    private boolean isLookupPending;
    private long lookups;
    private int lookupsSinceAnnounce;
    private boolean hasAnswered;
    private boolean isListed;
    private boolean isSilent;
    private boolean isDelayed;
    private String state = "not asked yet";
    private Bytes ticket = Bytes.EMPTY;
    private @Nullable Announce pendingAnnounce;
    private @Nullable List<Endpoint> announcedEndpoints;
    private @Nullable TrackerFault suspicion;
    private @Nullable TrackerFault silence;

    KnownTracker(String name, boolean isFirstTier) {
        this.name = name;
        this.isFirstTier = isFirstTier;
        this.isOnThisMachine = TrackerUrl.isOnThisMachine(name);
        this.bitTorrentUrl = TrackerUrl.swarm(name).orElse(null);
    }

    /** Whether it speaks BitTorrent's protocols: it signs nothing and names bare addresses. */
    boolean isBitTorrent() {
        return bitTorrentUrl != null;
    }

    /** Its parsed URL if it is a BitTorrent tracker. */
    Optional<TrackerUrl> bitTorrentUrl() {
        return Optional.ofNullable(bitTorrentUrl);
    }

    /** Whether the tracker can make use of this endpoint: a loopback address leads other machines to themselves. */
    boolean canUse(Endpoint endpoint) {
        return isOnThisMachine || !endpoint.isLoopback();
    }

    String name() {
        return name;
    }

    /** Whether it belongs to the first tier; a suspected tracker never does. */
    boolean isFirstTier() {
        return isFirstTier && suspicion == null;
    }

    boolean isDueAt(long nowMillis) {
        return !isPending && nextTryMillis <= nowMillis;
    }

    boolean isPending() {
        return isPending;
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    /**
     * Whether it lists this peer: it answered the first announce without asking to wait, and has not been told that
     * this peer stopped.
     */
    boolean isListed() {
        return isListed;
    }

    /** Whether the latest query failed or timed out. */
    boolean isSilent() {
        return isSilent;
    }

    int failures() {
        return failures;
    }

    long queriedAtMillis() {
        return queriedAtMillis;
    }

    long nextTryMillis() {
        return nextTryMillis;
    }

    String state() {
        return suspicion == null ? state : "TRACKER_SUSPECT: " + suspicion.text() + "; " + state;
    }

    /** Why it is suspected or, if it is not, why it is silent. */
    Optional<TrackerFault> fault() {
        return Optional.ofNullable(suspicion == null ? silence : suspicion);
    }

    PeerView.Standing status() {
        if (suspicion != null) {
            return PeerView.Standing.SUSPECT;
        }
        if (isSilent) {
            return PeerView.Standing.FAILS;
        }
        return hasAnswered ? PeerView.Standing.WORKS : PeerView.Standing.WAITING;
    }

    /** The announce that awaits an answer; empty for BitTorrent trackers, whose answers are not bound to a question. */
    Optional<Announce> pendingAnnounce() {
        return isPending ? Optional.ofNullable(pendingAnnounce) : Optional.empty();
    }

    boolean isSuspect() {
        return suspicion != null;
    }

    void suspect(TrackerFault fault) {
        suspicion = fault;
    }

    Occasion occasion() {
        return isListed ? Occasion.REGULAR : Occasion.STARTED;
    }

    void scheduleAt(long millis) {
        nextTryMillis = millis;
    }

    /** Delays the first announce of a connected peer, once. */
    void delayTo(long millis) {
        isDelayed = true;
        nextTryMillis = millis;
    }

    boolean isDelayed() {
        return isDelayed;
    }

    /** Moves the next announce forward, but not before the tracker's minimum interval. */
    void advanceTo(long millis) {
        nextTryMillis = Math.min(nextTryMillis, Math.max(millis, soonestMillis));
    }

    /** Ends back-off and the minimum interval, but for this pause after a query that was answered. */
    void moved(long nextMillis, long pauseMillis) {
        if (soonestMillis < Long.MAX_VALUE) {
            failures = 0;
            soonestMillis = isSilent ? 0 : queriedAtMillis + pauseMillis;
            nextTryMillis = Math.max(nextMillis, soonestMillis);
        }
    }

    /** Whether the latest announce contained these endpoints. */
    boolean hasAnnounced(List<Endpoint> endpoints) {
        return endpoints.equals(announcedEndpoints);
    }

    /**
     * Records a query. The status text of a silent tracker stays until there is a new result.
     *
     * @param announce {@code null} for a BitTorrent tracker
     */
    void asked(@Nullable Announce announce, List<Endpoint> endpoints, long nowMillis) {
        pendingAnnounce = announce;
        announcedEndpoints = endpoints;
        isLookupPending = false;
        lookupsSinceAnnounce = 0;
        isPending = true;
        queriedAtMillis = nowMillis;
        state = isSilent ? state : "asked";
    }

    /** @return whether this is the first answer ever or after a silence */
    boolean answered(int peers, long earliestMillis, long scheduledMillis) {
        boolean isChange = !hasAnswered || isSilent;
        isPending = false;
        hasAnswered = true;
        isListed = true;
        ticket = Bytes.EMPTY;
        isSilent = false;
        silence = null;
        failures = 0;
        soonestMillis = earliestMillis;
        nextTryMillis = scheduledMillis;
        state = "answered " + peers + (peers == 1 ? " peer" : " peers");
        return isChange;
    }

    /** The tracker lists this peer only after a wait, if the next announce shows this ticket. */
    void waitForAdmission(Bytes newTicket) {
        isListed = false;
        ticket = newTicket;
        state += "; it is crowded and will list this peer later";
    }

    /** Whether the latest answer asked this peer to wait for admission. */
    boolean isDelayingAdmission() {
        return !ticket.isEmpty();
    }

    /** The ticket for the next announce; empty if there is none. */
    Bytes ticket() {
        return ticket;
    }

    /** Appends to the status text. */
    void remark(String text) {
        state += text.isEmpty() ? "" : "; " + text;
    }

    /** Asks this tracker no more until the peer is restarted. */
    void giveUp() {
        soonestMillis = Long.MAX_VALUE;
        nextTryMillis = Long.MAX_VALUE;
        remark("it asks for no further announces, and gets none until this peer is restarted");
    }

    /** @return whether this is the first failure since the latest answer */
    boolean silent(TrackerFault fault, long retryMillis) {
        boolean isChange = !isSilent;
        isPending = false;
        isSilent = true;
        silence = fault;
        failures++;
        soonestMillis = retryMillis;
        nextTryMillis = retryMillis;
        state = "silent: " + fault.text();
        return isChange;
    }

    /** Whether it has answered the latest announce, and got fewer {@link TrackerLookups} than this since. */
    boolean isFreeForLookup(int most) {
        return !isPending && hasAnswered && !isSilent && lookupsSinceAnnounce < most;
    }

    long lookups() {
        return lookups;
    }

    /** @param lookup {@code null} for a BitTorrent tracker */
    void lookupSent(@Nullable Announce lookup, long nowMillis) {
        pendingAnnounce = lookup;
        isPending = true;
        isLookupPending = true;
        queriedAtMillis = nowMillis;
        lookups++;
        lookupsSinceAnnounce++;
    }

    /**
     * Ends the pending query if it is a lookup, whose result changes neither status nor schedule.
     *
     * @return whether it was one
     */
    boolean endLookup() {
        boolean wasLookup = isLookupPending;
        isPending &= !wasLookup;
        isLookupPending = false;
        return wasLookup;
    }
}
