package org.kindling.peer.core.discovery;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.audit.TrackerAudit;
import org.kindling.peer.core.discovery.source.SeedSchedule;
import org.kindling.peer.core.discovery.source.TrackerHints;
import org.kindling.peer.core.discovery.source.TrackerSchedule;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Processes the answers of queried sources: Kindling trackers, BitTorrent trackers, DNS and LAN seeds.
 *
 * <p>Rationale: unauthenticated answers reach the address book only through this class.
 */
public final class PeerSources {
    /** Makes lookups a source of their own, whose addresses do not replace those of the latest announce. */
    private static final String EARLIER_IDS = " (earlier ids)";

    private final TrackerSchedule trackerSchedule;
    private final TrackerAudit trackerAudit;
    private final SeedSchedule seedSchedule;
    private final RecordFilter recordFilter;
    private final TrackerHints trackerHints;
    private List<Endpoint> own = List.of();
    private boolean hasNews;

    public PeerSources(
            TrackerSchedule trackerSchedule,
            TrackerAudit trackerAudit,
            SeedSchedule seedSchedule,
            RecordFilter recordFilter,
            TrackerHints trackerHints) {
        this.trackerSchedule = trackerSchedule;
        this.trackerAudit = trackerAudit;
        this.seedSchedule = seedSchedule;
        this.recordFilter = recordFilter;
        this.trackerHints = trackerHints;
    }

    /** Whether an answer or a failure has arrived since {@link #wake}. */
    public boolean hasNews() {
        return hasNews;
    }

    /** @param self the endpoints that this peer advertises */
    public void wake(List<Endpoint> self) {
        hasNews = false;
        own = self;
        trackerHints.retry();
    }

    /** The announce that this tracker has not answered yet. */
    public Optional<Announce> question(String tracker) {
        return trackerSchedule.pendingAnnounce(tracker);
    }

    /**
     * Processes a well-formed answer with a valid signature.
     *
     * @return records whose signatures are to be checked before {@link Discovery#learned}
     */
    public List<PeerRecord> trackerAnswered(Event.TrackerAnswered event, long nowMillis, Outbox out) {
        String tracker = event.tracker();
        Announce asked = trackerSchedule.pendingAnnounce(tracker).orElse(null);
        if (asked == null) {
            return List.of();
        }
        Optional<TrackerFault> refusal = trackerAudit.refusal(tracker, asked, event.reply(), nowMillis);
        if (refusal.isPresent()) {
            trackerSilent(new Event.TrackerSilent(tracker, refusal.get()), nowMillis, out);
            return List.of();
        }
        trackerSchedule.answered(event, nowMillis, out);
        trackerAudit.answered(event, asked, nowMillis, out);
        event.reply().replaced().ifPresent(endpoint -> trackerHints.addReplaced(tracker, endpoint));
        hasNews = true;
        List<PeerRecord> hints = trackerAudit.hints(tracker, event.reply());
        boolean isRenewed = !asked.network().equals(recordFilter.network());
        return isRenewed ? hints : recordFilter.worthChecking(hints, nowMillis);
    }

    /** Ends the pending query of this tracker if it is a lookup under an earlier id. @return whether it was one */
    public boolean endLookup(String tracker) {
        boolean wasLookup = trackerSchedule.endLookup(tracker);
        hasNews |= wasLookup;
        return wasLookup;
    }

    /**
     * Processes the answer of a BitTorrent tracker. It is unsigned, so what it says about this peer's own address is
     * ignored.
     */
    public void swarmAnswered(Event.SwarmAnswered event, long nowMillis, Outbox out) {
        Optional<TrackerUrl> from = TrackerUrl.swarm(event.tracker());
        List<Endpoint> hints = TrackerHints.hints(event.reply(), from, own);
        if (endLookup(event.tracker())) {
            trackerHints.add(event.tracker() + EARLIER_IDS, hints);
            return;
        }
        trackerSchedule.answered(event, hints.size(), nowMillis, out).ifPresent(asked -> {
            trackerSchedule.remark(event.tracker(), TrackerHints.omissionNote(event.reply(), asked));
            trackerHints.add(event.tracker(), hints);
            hasNews = true;
        });
    }

    /** A tracker of either kind did not answer, or its answer was rejected. */
    public void trackerSilent(Event.TrackerSilent event, long nowMillis, Outbox out) {
        trackerSchedule.silent(event, nowMillis, out);
        hasNews = true;
    }

    /**
     * Processes the answer of a seed. An expired record still yields an address hint. Rationale: the owner of a domain
     * cannot publish fresh records every day.
     *
     * @return records whose signatures are to be checked before {@link Discovery#learned}
     */
    public List<PeerRecord> seedAnswered(Event.SeedAnswered event, long nowMillis, Outbox out) {
        hasNews = true;
        return recordFilter.worthChecking(recordFilter.ofSeed(event, seedSchedule, nowMillis, out), nowMillis);
    }

    public void seedSilent(Event.SeedSilent event, Outbox out) {
        seedSchedule.silent(event, out);
        hasNews = true;
    }

    /** Counts records of this source that failed the signature check. */
    public void refused(String source, int records) {
        seedSchedule.refused(source, records);
    }
}
