package org.kindling.peer.core.discovery.dial;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.discovery.task.ScheduledTask;
import org.kindling.peer.core.session.ExpiredLink;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.Fault;

/**
 * Reacts to a missing block, which may be chance, a lack of miners, or linked peers that withhold blocks (Bitcoin
 * Core's stale-tip check).
 *
 * <p>The time between two blocks is exponentially distributed, so a gap of <em>k</em> intervals has the probability
 * e<sup>−k</sup>. After three intervals (5 %) the tip is <em>doubtful</em>: one link above the target is opened, to a
 * network group without a link. After eight (0.03 %, once in 3,000 blocks) the tip is <em>stale</em>: the operator is
 * warned, once per outage and at most once in ten minutes. Rationale: a dial costs almost nothing and may follow a mere
 * suspicion; a warning that is mostly false is ignored.
 *
 * <p>The extra link stays if the best chain grows while that link, and no other outbound link, claims as much work; the
 * worst other link is then closed. Otherwise the extra link is closed after a trial, and after a pause another contact
 * is tried. Rationale: claims are cheap, a chain that has grown is proof; and a peer that withheld the block must not
 * keep its place.
 */
public final class StaleTip implements ScheduledTask {
    public static final int INTERVALS_DOUBTFUL = 3;
    public static final int INTERVALS_STALE = 8;
    /**
     * Lower bound for the block interval. Rationale: below it the speed of the machine, not chance, determines when a
     * block arrives.
     */
    public static final long INTERVAL_MILLIS_MIN = 5_000;

    private static final long REPORT_PAUSE_MILLIS = 600_000;
    private static final long TRIAL_MILLIS = 10_000;
    private static final long PAUSE_MILLIS_MIN = 2_000;
    private static final long PAUSE_MILLIS_MAX = 60_000;

    private final long intervalMillis;
    private final DialPlan dials;
    private final ConnectedPeers connectedPeers;
    private BigInteger work = BigInteger.ONE.negate();
    private BigInteger claimedWork = BigInteger.ZERO;
    private long changedAtMillis;
    private long wokenAtMillis;
    private List<ExpiredLink> expiredLinks = List.of();
    private boolean isDoubtful;
    private boolean isStale;
    private boolean isReported;
    private long nextReportMillis;
    private @Nullable LinkId extra;
    private long trialEndsMillis;
    private long nextDialMillis;
    private long pauseMillis = PAUSE_MILLIS_MIN;

    public StaleTip(long intervalMillis, DialPlan dials, ConnectedPeers connectedPeers) {
        this.intervalMillis = Math.max(INTERVAL_MILLIS_MIN, intervalMillis);
        this.dials = dials;
        this.connectedPeers = connectedPeers;
    }

    /** Whether since the latest {@link #wake} the best chain has changed or a heavier header chain has appeared. */
    public boolean isNews(DiscoveryContext context) {
        return hasChanged(context) || context.bestHeader().work().compareTo(claimedWork) > 0;
    }

    /** A finalised chain may be lighter than the one it replaces, so any change of the total work counts. */
    private boolean hasChanged(DiscoveryContext context) {
        return !context.tip().work().equals(work);
    }

    @Override
    public void wake(long nowMillis, DiscoveryContext context, Outbox out) {
        wokenAtMillis = nowMillis;
        List<ExpiredLink> expired = new ArrayList<>();
        if (context.bestHeader().work().compareTo(claimedWork) > 0) {
            claimedWork = context.bestHeader().work();
            trialEndsMillis = nowMillis + TRIAL_MILLIS;
        }
        if (hasChanged(context) || context.isResting()) {
            work = context.tip().work();
            changedAtMillis = nowMillis;
            isStale = false;
            isReported = false;
            pauseMillis = PAUSE_MILLIS_MIN;
            isDoubtful = false;
            trial().flatMap(link -> isAloneAhead(link) ? worstExcept(link) : endTrial(link))
                    .ifPresent(expired::add);
            if (extra != null) {
                dials.releaseExtra(extra);
            }
            extra = null;
        } else if (connectedPeers.size() > 0 && isQuietFor(INTERVALS_DOUBTFUL, nowMillis)) {
            isDoubtful = true;
            seekExtraLink(nowMillis, context, out).ifPresent(expired::add);
        }
        expiredLinks = expired;
    }

    /** Removes and returns the links that the latest {@link #wake} has made unnecessary; each is to be closed. */
    public List<ExpiredLink> takeExpiredLinks() {
        List<ExpiredLink> taken = expiredLinks;
        expiredLinks = List.of();
        return taken;
    }

    private Optional<ExpiredLink> seekExtraLink(long nowMillis, DiscoveryContext context, Outbox out) {
        isStale = isQuietFor(INTERVALS_STALE, nowMillis);
        if (isStale && !isReported && nowMillis >= nextReportMillis) {
            isReported = true;
            nextReportMillis = nowMillis + REPORT_PAUSE_MILLIS;
            long quietMillis = nowMillis - changedAtMillis;
            out.report(new Fact.TipStale(context.tip().height(), quietMillis, connectedPeers.size()));
        }
        Optional<Session> tried = trial();
        if (tried.isPresent()) {
            if (trialEndsMillis == Long.MAX_VALUE) {
                trialEndsMillis = nowMillis + TRIAL_MILLIS;
            }
            if (nowMillis < trialEndsMillis) {
                return Optional.empty();
            }
            backOff(nowMillis);
            return endTrial(tried.get());
        }
        if (extra != null && !dials.isDialling(extra)) {
            backOff(nowMillis);
        }
        if (extra == null && nowMillis >= nextDialMillis) {
            extra = dials.dialExtra(new DialFilter(context.sessions(), nowMillis), out)
                    .orElse(null);
            trialEndsMillis = Long.MAX_VALUE;
            nextDialMillis = nowMillis + pauseMillis;
        }
        return Optional.empty();
    }

    private void backOff(long nowMillis) {
        extra = null;
        nextDialMillis = nowMillis + pauseMillis;
        pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis);
    }

    /** The extra link, once it is established. */
    private Optional<Session> trial() {
        LinkId link = extra;
        return link == null ? Optional.empty() : connectedPeers.find(link);
    }

    private boolean isAloneAhead(Session link) {
        return claimsLocalWork(link)
                && connectedPeers.all().stream()
                        .noneMatch(other -> other.isOutbound() && !other.equals(link) && claimsLocalWork(other));
    }

    private boolean claimsLocalWork(Session link) {
        return link.tip().work().compareTo(work) >= 0;
    }

    /**
     * The outbound link with the least claimed work, the newest one if several are equal; empty while there is room.
     */
    private Optional<ExpiredLink> worstExcept(Session kept) {
        if (connectedPeers.outbound() <= dials.target()) {
            return Optional.empty();
        }
        return connectedPeers.all().stream()
                .filter(other -> other.isOutbound() && !other.isManual() && !other.equals(kept))
                .min(Comparator.<Session, BigInteger>comparing(
                                other -> other.tip().work())
                        .thenComparing(Session::sinceMillis, Comparator.reverseOrder()))
                .map(worst -> new ExpiredLink(worst.link(), Fault.REPLACED));
    }

    /** Ends the trial of the extra link; it is kept while links are missing. */
    private Optional<ExpiredLink> endTrial(Session link) {
        boolean isSurplus = connectedPeers.outbound() > dials.target();
        return isSurplus ? Optional.of(new ExpiredLink(link.link(), Fault.TEST_CALL)) : Optional.empty();
    }

    private boolean isQuietFor(int intervals, long nowMillis) {
        return nowMillis - changedAtMillis >= intervals * intervalMillis;
    }

    /** {@inheritDoc} Without links no block can arrive, so there is no deadline. */
    @Override
    public long nextDeadlineMillis() {
        if (connectedPeers.size() == 0) {
            return Long.MAX_VALUE;
        }
        if (!isQuietFor(INTERVALS_DOUBTFUL, wokenAtMillis)) {
            return changedAtMillis + INTERVALS_DOUBTFUL * intervalMillis;
        }
        long next = extra == null ? nextDialMillis : trialEndsMillis;
        long stale = Math.max(changedAtMillis + INTERVALS_STALE * intervalMillis, nextReportMillis);
        return isReported ? next : Math.min(next, Math.max(wokenAtMillis + 1, stale));
    }

    /** The status while the tip is doubtful; it is reported as failing once the tip is stale. */
    public Optional<PeerView.Source> status() {
        if (!isDoubtful) {
            return Optional.empty();
        }
        String since = "no block since " + Instant.ofEpochMilli(changedAtMillis);
        String state = extra == null ? since : since + ", an extra link is being tried";
        PeerView.Standing status = isStale ? PeerView.Standing.FAILS : PeerView.Standing.WAITING;
        return Optional.of(new PeerView.Source("stale-tip", "extra link", status, state, nextDialMillis));
    }
}
