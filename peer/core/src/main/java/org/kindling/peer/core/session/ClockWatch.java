package org.kindling.peer.core.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.identity.NodeId;

/**
 * Detects a wrong local clock: it is off if three quarters of the reference clocks say so. These are the local clock
 * and those of peers that have ever answered a dial.
 *
 * <p>A wrong clock is reported and stops production and votes. Beyond what {@link CommonTime} corrects, it is never
 * adjusted. Rationale: an adjusted clock could be manipulated by other peers, while a wrong one only produces blocks
 * that others refuse (Bitcoin Core has stopped adjusting its time for the same reason).
 *
 * <p>Rationale for the reference clocks: inbound peers select themselves, while an attacker that controls most outbound
 * links can withhold our blocks anyway. The threshold is three quarters instead of half because other clocks deviate
 * slightly too: if all are off, only a peer is warned that deviates more than they do among themselves.
 */
public final class ClockWatch {
    private static final long UPDATE_MILLIS = 10_000;
    /** With fewer clocks there are no three quarters against one. */
    private static final int CLOCKS_TO_JUDGE_MIN = 4;

    private final Sessions sessions;
    private final CommonTime time;
    private final Predicate<NodeId> hasEverAnswered;
    private final long offMillisMax;
    private long nextUpdateMillis;
    private int linksCompared;
    private boolean isOff;
    private long behindMillis;

    /**
     * @param hasEverAnswered whether a peer has ever answered a dial
     * @param offMillisMax largest tolerated difference between clocks
     */
    public ClockWatch(Sessions sessions, CommonTime time, Predicate<NodeId> hasEverAnswered, long offMillisMax) {
        this.sessions = sessions;
        this.time = time;
        this.hasEverAnswered = hasEverAnswered;
        this.offMillisMax = offMillisMax;
    }

    /** Whether the local clock must not be used for block times. */
    public boolean isOff() {
        return isOff;
    }

    /** Whether there is a reference clock besides the local one. */
    public boolean hasReference() {
        return offsetsMillis().size() > 1;
    }

    /** Whether a single wrong reference clock can decide the {@link #likelyOffsetMillis}. */
    public boolean hasFewReferences() {
        return offsetsMillis().size() < CLOCKS_TO_JUDGE_MIN;
    }

    /** Whether the clock at this link agrees with the local one. */
    public boolean agrees(Session link) {
        return Math.abs(link.clockOffsetMillis() - time.remainingMillis()) <= offMillisMax;
    }

    /** The smallest offset of any link, inbound or outbound; empty without links. */
    public Optional<Long> smallestOffsetMillis() {
        return sessions.established().stream()
                .map(session -> session.clockOffsetMillis() - time.remainingMillis())
                .min(Comparator.comparingLong(Math::abs));
    }

    /** Whether the clock of any linked peer, inbound or outbound, agrees with the local one. */
    public boolean isConfirmedByAnyLink() {
        return sessions.established().stream().anyMatch(this::agrees);
    }

    /**
     * Whether the local clock differs by more than this from those of most deciding links, or, if there are none, from
     * that of any link.
     */
    public boolean differsFrom(Predicate<Session> decides, long millis) {
        Predicate<Session> differs = session -> Math.abs(session.clockOffsetMillis() - time.remainingMillis()) > millis;
        List<Session> deciding = sessions.established().stream().filter(decides).toList();
        return deciding.isEmpty()
                ? sessions.established().stream().anyMatch(differs)
                : 2 * deciding.stream().filter(differs).count() > deciding.size();
    }

    /** Whether the local clock is compared with that of such a link. */
    public boolean isComparedWith(Predicate<Session> link) {
        return sessions.established().stream().anyMatch(link);
    }

    /** Estimated offset of other clocks to the local one; with too few clocks to judge, the smallest offset. */
    public long likelyOffsetMillis() {
        List<Long> offsets = offsetsMillis();
        return offsets.size() >= CLOCKS_TO_JUDGE_MIN
                ? offsetMillis()
                : offsets.stream()
                        .skip(1)
                        .min(Comparator.comparingLong(Math::abs))
                        .orElse(0L);
    }

    /**
     * How far the local clock is behind the reference clocks, or without those behind all links. Without any link the
     * last result stays.
     */
    public long behindMillis() {
        return behindMillis;
    }

    /** Handles a change of the local clock, or a suspended machine. */
    public void jumped(long byMillis, long nowMillis, Outbox out) {
        behindMillis = 0;
        if (byMillis > 0) {
            sessions.established().forEach(session -> session.clockWasSetAhead(byMillis));
        }
        update(nowMillis, out);
    }

    /**
     * Compares clocks periodically and whenever the number of links has changed. Rationale: a validator must detect a
     * wrong clock before it signs for a slot that is hours ahead.
     */
    public void wake(long nowMillis, Outbox out) {
        if (nowMillis >= nextUpdateMillis || sessions.established().size() != linksCompared) {
            update(nowMillis, out);
        }
    }

    private void update(long nowMillis, Outbox out) {
        nextUpdateMillis = nowMillis + UPDATE_MILLIS;
        linksCompared = sessions.established().size();
        time.follow();
        behindMillis = hasReference()
                ? likelyOffsetMillis()
                : sessions.established().stream()
                        .mapToLong(session -> session.clockOffsetMillis() - time.remainingMillis())
                        .min()
                        .orElse(behindMillis);
        long offset = offsetMillis();
        boolean wasOff = isOff;
        isOff = Math.abs(offset) > offMillisMax;
        if (isOff && !wasOff) {
            out.report(new Fact.ClockOff(offset));
        }
    }

    /** Smallest offset, ahead or behind, on which three quarters of all clocks agree; 0 if they do not. */
    private long offsetMillis() {
        List<Long> offsets = offsetsMillis();
        Collections.sort(offsets);
        int quarter = offsets.size() / 4;
        long least = offsets.get(quarter);
        long most = offsets.get(offsets.size() - 1 - quarter);
        return least > 0 ? least : Math.min(most, 0);
    }

    /** Offsets of all reference clocks to the time that this peer aims at, the local one first. */
    private List<Long> offsetsMillis() {
        List<Long> offsets = new ArrayList<>();
        offsets.add(0L);
        for (Session session : sessions.established()) {
            if (session.isOutbound() || hasEverAnswered.test(session.node())) {
                offsets.add(session.clockOffsetMillis() - time.remainingMillis());
            }
        }
        return offsets;
    }
}
