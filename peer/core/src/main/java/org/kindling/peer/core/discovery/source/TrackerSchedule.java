package org.kindling.peer.core.discovery.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.audit.TrackerAudit;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.discovery.task.PeerSource;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * The configured trackers, and when to announce to them.
 *
 * <p>If the address book is empty, at once. Otherwise only after remembered peers had time to answer and while fewer
 * than two links stand; the second tier follows ten seconds after the first. Rationale: a network whose peers remember
 * each other must neither depend on a tracker nor burden it.
 *
 * <p>Afterwards at the interval that the tracker requests, so that new peers can find this one. A silent tracker is
 * queried again after 1 to 60 seconds while the peer is isolated (fewer than two links), and at most once per announce
 * interval while it is connected. Rationale: a tracker that comes back must not meet a burst of requests.
 *
 * <p>While the peer is connected no tracker gets two announces within 15 seconds, whatever interval it requests.
 * Rationale: each answer may cause dials to the peers it names.
 *
 * <p>BitTorrent trackers ({@link TrackerUrl}) serve thousands of unrelated swarms. They are queried ten seconds after
 * the Kindling trackers, never below their minimum interval, and while the peer is connected each at its own interval,
 * whatever the state of the others. They only introduce peers. Rationale: they are queried twice an hour and may refuse
 * this swarm, so their silence says nothing about the network, and their answers are unsigned; therefore they neither
 * replace a Kindling tracker nor count as a missing one.
 */
public final class TrackerSchedule implements PeerSource {
    private static final int LINKS_ENOUGH = 2;
    private static final long SECOND_TIER_DELAY_MILLIS = 10_000;
    private static final long INTERVAL_MILLIS_MIN = 1_000;
    private static final long CONNECTED_INTERVAL_MILLIS_MIN = 15_000;
    private static final long INTERVAL_MILLIS_MAX = 3_600_000;
    private static final long SOONEST_MILLIS_MAX = 60_000;
    private static final long ANSWER_TIMEOUT_MILLIS = 60_000;
    private static final long BITTORRENT_INTERVAL_MILLIS_MIN = 60_000;
    private static final long BITTORRENT_INTERVAL_MILLIS_MAX = 86_400_000;
    private static final long BITTORRENT_RETRY_MILLIS = 900_000;
    private static final long PAUSE_MILLIS_MAX = 3_600_000;

    private final Limits.Discovery limits;
    private final KeyPair key;
    private final int openPort;
    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private final RandomChoices choices;
    private final TrackerAudit trackerAudit;
    private final TrackerLookups lookups;
    private final List<KnownTracker> trackers = new ArrayList<>();
    private NetworkId listed;
    private boolean isPlanned;
    private boolean isIsolated = true;
    private long isolatedSinceMillis;
    private boolean isAdvanced;
    private long calls;
    private long callsNeeded;
    private long lastNeededMillis;

    /**
     * @param setup the tracker URLs, and the listening port for BitTorrent trackers while the own address is unknown; 0
     *     if there is none
     */
    public TrackerSchedule(
            PeerSetup setup,
            AddressBook book,
            ConnectedPeers connectedPeers,
            RandomChoices choices,
            TrackerAudit trackerAudit) {
        this.limits = setup.limits().discovery();
        this.key = setup.key();
        this.listed = setup.spec().announcedId();
        this.openPort = setup.openPort();
        this.book = book;
        this.connectedPeers = connectedPeers;
        this.choices = choices;
        this.trackerAudit = trackerAudit;
        this.lookups = new TrackerLookups(choices);
        List<String> names = setup.trackers();
        Optional<String> first = names.stream()
                .filter(name -> TrackerUrl.swarm(name).isEmpty())
                .findFirst()
                .or(() -> names.stream().findFirst());
        for (String name : names) {
            trackers.add(new KnownTracker(name, first.filter(name::equals).isPresent()));
        }
    }

    @Override
    public void wake(long nowMillis, DiscoveryContext context, Outbox out) {
        reportSuspects(out);
        plan(nowMillis);
        updateIsolation(nowMillis);
        PeerRecord self = context.self();
        boolean isNeeded = connectedPeers.size() == 0 && !book.hasResponsive();
        for (KnownTracker tracker : trackers) {
            if (tracker.isPending()
                    && nowMillis - tracker.queriedAtMillis() >= ANSWER_TIMEOUT_MILLIS
                    && !tracker.endLookup()) {
                silent(tracker, TrackerFault.Kind.NO_ANSWER.with("no answer"), nowMillis, out);
            }
            if (tracker.isListed() && !tracker.hasAnnounced(self.endpoints())) {
                tracker.advanceTo(nowMillis);
            }
            if (tracker.isDueAt(nowMillis) && !isPostponed(tracker, nowMillis)) {
                ask(tracker, tracker.occasion(), Announce.WANT_MAX, nowMillis, isNeeded, self, out);
            }
            // A BitTorrent tracker names no keys, so removed members are dialled too: it is the last resort.
            if (lookups.isDue(tracker) && (!tracker.isBitTorrent() || isNone())) {
                calls++;
                lookups.ask(tracker, self.expiryMillis(), nowMillis, out);
                out.report(new TrackerFact.Asked(tracker.name(), false));
            }
        }
    }

    /**
     * This machine has other addresses. All trackers get an announce, even if the own record stays the same.
     *
     * <p>It waits for remembered peers. Rationale: they know the new address, which is then announced at once.
     */
    public void moved(long nowMillis) {
        long nextMillis = book.isEmpty() ? nowMillis : nowMillis + limits.trackerPatienceMillis();
        for (KnownTracker tracker : trackers) {
            tracker.moved(
                    nextMillis + choices.upTo(limits.retryMillisMin()),
                    tracker.isBitTorrent() ? BITTORRENT_INTERVAL_MILLIS_MIN : CONNECTED_INTERVAL_MILLIS_MIN);
        }
    }

    private void plan(long nowMillis) {
        if (isPlanned) {
            return;
        }
        isPlanned = true;
        isolatedSinceMillis = nowMillis;
        isAdvanced = true;
        long first = book.isEmpty() ? nowMillis : nowMillis + limits.trackerPatienceMillis();
        for (KnownTracker tracker : trackers) {
            tracker.scheduleAt(tracker.isFirstTier() ? first : first + SECOND_TIER_DELAY_MILLIS);
        }
    }

    /**
     * When the peer becomes isolated the announces move forward, once; the back-off of silent trackers stays in force.
     */
    private void updateIsolation(long nowMillis) {
        if (hasLinksEnough()) {
            isIsolated = false;
            isAdvanced = false;
            return;
        }
        if (!isIsolated) {
            isIsolated = true;
            isolatedSinceMillis = nowMillis;
        }
        if (!isAdvanced && nowMillis - isolatedSinceMillis >= limits.trackerPatienceMillis()) {
            isAdvanced = true;
            for (KnownTracker tracker : trackers) {
                long delayMillis = tracker.isFirstTier() ? 0 : SECOND_TIER_DELAY_MILLIS;
                tracker.advanceTo(nowMillis + delayMillis + choices.upTo(limits.retryMillisMin()));
            }
        }
    }

    /**
     * While the peer is connected the first announce is spread over an interval, and the second tier is used only if a
     * first-tier tracker is silent or delays admission.
     */
    private boolean isPostponed(KnownTracker tracker, long nowMillis) {
        if (!hasLinksEnough() || tracker.failures() > 0) {
            return false;
        }
        boolean isIndependent = tracker.isBitTorrent() || tracker.isFirstTier();
        boolean isReserve = !isIndependent
                && kindlingTrackers().anyMatch(KnownTracker::isFirstTier)
                && kindlingTrackers().noneMatch(other -> other.isSilent() || other.isDelayingAdmission());
        boolean isFirstAnnounce = isIndependent && !tracker.hasAnswered() && !tracker.isDelayed();
        if (isReserve) {
            tracker.scheduleAt(nowMillis + choices.about(limits.announceMillis()));
        } else if (isFirstAnnounce) {
            tracker.delayTo(nowMillis + 1 + choices.upTo(limits.announceMillis()));
        }
        return isReserve || isFirstAnnounce;
    }

    private boolean hasLinksEnough() {
        return connectedPeers.size() >= LINKS_ENOUGH;
    }

    private Stream<KnownTracker> kindlingTrackers() {
        return trackers.stream().filter(tracker -> !tracker.isBitTorrent());
    }

    private void ask(
            KnownTracker tracker,
            Occasion occasion,
            int want,
            long nowMillis,
            boolean isNeeded,
            PeerRecord self,
            Outbox out) {
        calls++;
        if (isNeeded) {
            callsNeeded++;
            lastNeededMillis = nowMillis;
        }
        if (tracker.isBitTorrent()) {
            tracker.asked(null, self.endpoints(), nowMillis);
            out.askSwarm(tracker.name(), TrackerHints.announce(recordFor(tracker, self), openPort, occasion, want));
        } else {
            Announce announce = new Announce(
                    listed,
                    recordFor(tracker, self),
                    occasion,
                    want,
                    choices.bytes(TrackerHead.NONCE_SIZE),
                    trackerAudit.about(tracker.name()),
                    tracker.ticket());
            tracker.asked(announce, self.endpoints(), nowMillis);
            out.askTracker(tracker.name(), announce);
        }
        out.report(new TrackerFact.Asked(tracker.name(), isNeeded));
    }

    /** The own record without the endpoints that are of no use to this tracker. */
    private PeerRecord recordFor(KnownTracker tracker, PeerRecord self) {
        List<Endpoint> usable =
                self.endpoints().stream().filter(tracker::canUse).toList();
        PeerRecord.Content own = self.content();
        return usable.equals(own.endpoints()) && listed.equals(own.network())
                ? self
                : new PeerRecord.Content(
                                listed,
                                own.key(),
                                own.sequence(),
                                usable,
                                own.roles(),
                                own.forkId(),
                                own.expiryMillis())
                        .sign(key);
    }

    /** From now on the announces are for this id. */
    public void listUnder(NetworkId id, long nowMillis) {
        listed = id;
        moved(nowMillis);
    }

    /** From now on {@link TrackerLookups} for these ids follow each announce. */
    public void lookUnder(List<NetworkId> earlier) {
        lookups.use(earlier);
    }

    /** Ends the pending query of this tracker if it is a lookup. @return whether it was one */
    public boolean endLookup(String name) {
        return find(name).map(KnownTracker::endLookup).orElse(false);
    }

    /** Announces to all trackers that list this peer that it stops. */
    public void leave(long nowMillis, PeerRecord self, Outbox out) {
        for (KnownTracker tracker : trackers) {
            if (tracker.isListed() && !tracker.isSilent()) {
                ask(tracker, Occasion.STOPPED, 0, nowMillis, false, self, out);
            }
            tracker.scheduleAt(Long.MAX_VALUE);
        }
    }

    /** Processes the answer of a Kindling tracker. */
    public void answered(Event.TrackerAnswered event, long nowMillis, Outbox out) {
        for (KnownTracker tracker : trackers) {
            if (!tracker.name().equals(event.tracker()) || !tracker.isPending()) {
                continue;
            }
            long least = hasLinksEnough() ? CONNECTED_INTERVAL_MILLIS_MIN : INTERVAL_MILLIS_MIN;
            long soonestMillis = clamp(event.reply().intervalMillisMin(), least, SOONEST_MILLIS_MAX);
            long interval =
                    event.reply().intervalMillis() > 0 ? event.reply().intervalMillis() : limits.announceMillis();
            long usualMillis = choices.about(clamp(interval, least, INTERVAL_MILLIS_MAX));
            long nextMillis = hasLinksEnough() ? Math.max(soonestMillis, usualMillis) : choices.atLeast(soonestMillis);
            int peers = event.reply().records().size();
            if (tracker.answered(peers, nowMillis + soonestMillis, nowMillis + nextMillis)) {
                out.report(new TrackerFact.Found(
                        tracker.name(), peers, event.reply().replaced()));
            }
            if (event.reply().isToldToWait()) {
                tracker.waitForAdmission(event.reply().content().ticket());
            }
        }
    }

    /** @return the URL of the BitTorrent tracker, if it was queried and this is its answer */
    public Optional<TrackerUrl> answered(Event.SwarmAnswered event, int peers, long nowMillis, Outbox out) {
        Optional<KnownTracker> asked =
                find(event.tracker()).filter(KnownTracker::isBitTorrent).filter(KnownTracker::isPending);
        asked.ifPresent(tracker -> {
            int intervalSeconds = event.reply().intervalSeconds();
            int soonestSeconds =
                    event.reply().minIntervalSeconds() > 0 ? event.reply().minIntervalSeconds() : intervalSeconds;
            long soonestMillis = bitTorrentIntervalMillis(soonestSeconds);
            long usualMillis = choices.about(bitTorrentIntervalMillis(intervalSeconds));
            long nextMillis = hasLinksEnough() ? Math.max(soonestMillis, usualMillis) : choices.atLeast(soonestMillis);
            if (tracker.answered(peers, nowMillis + soonestMillis, nowMillis + nextMillis)) {
                out.report(new TrackerFact.Found(tracker.name(), peers));
            }
            String warning = event.reply().notes().warning();
            tracker.remark(warning.isEmpty() ? "" : "it warns: " + warning);
        });
        return asked.flatMap(KnownTracker::bitTorrentUrl);
    }

    /** Appends to the status text of this tracker. */
    public void remark(String name, String text) {
        find(name).ifPresent(tracker -> tracker.remark(text));
    }

    private static long bitTorrentIntervalMillis(int seconds) {
        return clamp(1_000L * seconds, BITTORRENT_INTERVAL_MILLIS_MIN, BITTORRENT_INTERVAL_MILLIS_MAX);
    }

    public void silent(Event.TrackerSilent event, long nowMillis, Outbox out) {
        for (KnownTracker tracker : trackers) {
            if (tracker.name().equals(event.tracker()) && tracker.isPending() && !tracker.endLookup()) {
                long fromMillis = nowMillis + Math.min(event.pauseMillis(), PAUSE_MILLIS_MAX);
                silent(tracker, event.fault(), fromMillis, out);
                if (event.pauseMillis() == Event.TrackerSilent.FOR_EVER) {
                    tracker.giveUp();
                }
            }
        }
    }

    /** @param fromMillis when the retry pause begins: now, or later if the tracker asked for a pause */
    private void silent(KnownTracker tracker, TrackerFault fault, long fromMillis, Outbox out) {
        long connectedPauseMillis = tracker.isBitTorrent() ? BITTORRENT_RETRY_MILLIS : limits.announceMillis();
        long pause = hasLinksEnough()
                ? choices.atLeast(connectedPauseMillis)
                : choices.retryMillis(tracker.failures(), limits.retryMillisMin(), limits.retryMillisMax());
        trackerAudit.silent(tracker.name());
        if (tracker.silent(fault, fromMillis + pause)) {
            out.report(new TrackerFact.Lost(tracker.name(), fault));
        }
    }

    private static long clamp(long value, long min, long max) {
        return Math.max(min, Math.min(max, value));
    }

    /** The announce that this tracker has not answered yet. */
    public Optional<Announce> pendingAnnounce(String name) {
        return find(name).flatMap(KnownTracker::pendingAnnounce);
    }

    /** Reports each newly suspected tracker once. */
    private void reportSuspects(Outbox out) {
        for (KnownTracker tracker : trackers) {
            if (!tracker.isSuspect()) {
                trackerAudit.suspicion(tracker.name()).ifPresent(fault -> {
                    tracker.suspect(fault);
                    out.report(new TrackerFact.Suspected(tracker.name(), fault));
                });
            }
        }
    }

    /**
     * URLs to pass on to other peers, either of the silent trackers or of the others; no suspected tracker and no URL
     * that may contain a personal key of the operator.
     */
    public List<String> names(boolean areSilent) {
        return trackers.stream()
                .filter(tracker -> !tracker.isSuspect() && tracker.isSilent() == areSilent)
                .map(KnownTracker::name)
                .filter(name -> !TrackerUrl.hasKey(name))
                .toList();
    }

    /** Whether no Kindling tracker is configured. */
    public boolean isNone() {
        return kindlingTrackers().findAny().isEmpty();
    }

    /** Whether Kindling trackers are configured, but each is silent or suspected. */
    public boolean areAllSilent() {
        return !isNone() && kindlingTrackers().allMatch(tracker -> tracker.isSilent() || tracker.isSuspect());
    }

    private Optional<KnownTracker> find(String name) {
        return trackers.stream().filter(tracker -> tracker.name().equals(name)).findFirst();
    }

    @Override
    public long nextDeadlineMillis() {
        long nextMillis = Long.MAX_VALUE;
        for (KnownTracker tracker : trackers) {
            nextMillis = Math.min(
                    nextMillis,
                    tracker.isPending() ? tracker.queriedAtMillis() + ANSWER_TIMEOUT_MILLIS : tracker.nextTryMillis());
        }
        return isAdvanced || trackers.isEmpty() || !isIsolated
                ? nextMillis
                : Math.min(nextMillis, isolatedSinceMillis + limits.trackerPatienceMillis());
    }

    public long calls() {
        return calls;
    }

    public long callsNeeded() {
        return callsNeeded;
    }

    /** Unix time of the last call that was needed; 0 if there was none. */
    public long lastNeededMillis() {
        return lastNeededMillis;
    }

    @Override
    public List<PeerView.Source> status() {
        return trackers.stream()
                .map(tracker -> new PeerView.Source(
                        "tracker",
                        tracker.name(),
                        tracker.status(),
                        tracker.state(),
                        tracker.nextTryMillis() == Long.MAX_VALUE ? 0 : tracker.nextTryMillis(),
                        tracker.fault()))
                .toList();
    }
}
