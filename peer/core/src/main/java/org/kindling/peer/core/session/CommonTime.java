package org.kindling.peer.core.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The time of the core. In a private network with short slots it is the median of the clocks of linked members, as far
 * as that is within {@value #CORRECTION_MILLIS_MAX} ms of the machine's clock; elsewhere it is that clock (decision
 * 30).
 *
 * <p>Peers compare the clocks of their machines, and not the corrected times, so that no correction feeds another. The
 * correction changes gradually, so time never goes back.
 */
public final class CommonTime {
    static final long CORRECTION_MILLIS_MAX = 3_000;

    /** Longer slots tolerate ordinary clocks as they are. */
    private static final long SHORT_SLOT_MILLIS = 1_000;
    /** The correction changes by one millisecond in this many. */
    private static final long SLEW = 4;

    private final Sessions sessions;
    private final Predicate<LinkId> isOfMember;
    private final boolean isOn;
    private final boolean hasValidators;
    private long correctionMillis;
    private long goalMillis;
    /** Machine time up to which the correction has changed. */
    private long slewedMillis;

    public CommonTime(NetworkSpec spec, Sessions sessions, Predicate<LinkId> isOfMember) {
        this.isOfMember = isOfMember;
        this.sessions = sessions;
        this.hasValidators = spec.voting().isOn();
        this.isOn = spec.membership().isPrivate()
                && ConsensusKind.of(spec) == ConsensusKind.STAKE
                && spec.voting().slotMillis() <= SHORT_SLOT_MILLIS;
    }

    /** The time of a step; call this once at its beginning. */
    public long advanceTo(long machineMillis) {
        long most = (machineMillis - slewedMillis) / SLEW;
        long change = Math.max(-most, Math.min(most, remainingMillis()));
        if (change != 0) {
            correctionMillis += change;
            sessions.established().forEach(session -> session.clockWasSetAhead(change));
        }
        slewedMillis = remainingMillis() == 0 ? machineMillis : slewedMillis + most * SLEW;
        return machineMillis + correctionMillis;
    }

    /** The machine time at which this time is reached, or a little earlier. */
    public long machineMillis(long deadlineMillis, long nowMillis) {
        long gained = Math.max(0, Math.min(remainingMillis(), (deadlineMillis - nowMillis) / (SLEW + 1)));
        return deadlineMillis - correctionMillis - gained;
    }

    /** What a pong tells: the clock of this machine, or 0 where no peer needs it. */
    public long toldMillis(long nowMillis) {
        return hasValidators ? nowMillis - correctionMillis : 0;
    }

    /** How far the time has yet to move ahead. */
    long remainingMillis() {
        return goalMillis - correctionMillis;
    }

    /** Aims at the median. Without other clocks the aim stays; a median that is too far away is not followed at all. */
    void follow() {
        List<Long> all = sessions.established().stream()
                .filter(session -> isOn && isOfMember.test(session.link()))
                .map(Session::clockOffsetMillis)
                .collect(Collectors.toCollection(ArrayList::new));
        if (all.isEmpty()) {
            return;
        }
        all.add(-correctionMillis);
        Collections.sort(all);
        long median = correctionMillis + all.get((all.size() - 1) / 2) / 2 + all.get(all.size() / 2) / 2;
        goalMillis = Math.abs(median) <= CORRECTION_MILLIS_MAX ? median : 0;
    }
}
