package org.kindling.peer.shell.acme;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.kindling.tracker.tls.CertifiedHosts;

/**
 * Says when to order: without a certificate at once, otherwise after half of its life, and never during a pause.
 *
 * <p>Rationale for the pauses: Let's Encrypt allows five failed validations an hour and five certificates a week for
 * one name, and its integration guide asks for exponential backoff up to a day. They count down, so that a step of the
 * clock neither ends nor prolongs them.
 *
 * @param pauseMillis the length of the pause after the latest failure
 * @param leftMillis what remains of it
 * @param demandedMillis what remains of the authority's Retry-After
 * @param issuedAt when the latest certificate came, by the clock of this machine
 * @param restMillis for how long that one is not replaced. Rationale: a wrong clock makes every new one look due
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record OrderSchedule(long pauseMillis, long leftMillis, long demandedMillis, Instant issuedAt, long restMillis) {
    static final OrderSchedule AT_ONCE = succeeded(Instant.EPOCH, Duration.ZERO);

    private static final long FIRST_PAUSE_MILLIS = 60_000;

    /** These attempts count against no limit, and a machine that has just started may lack its network. */
    private static final long FIRST_SHORT_PAUSE_MILLIS = 5_000;

    private static final long PAUSE_MILLIS_MAX = 86_400_000;

    OrderSchedule {
        pauseMillis = Math.max(0, Math.min(PAUSE_MILLIS_MAX, pauseMillis));
        leftMillis = Math.max(0, Math.min(pauseMillis, leftMillis));
        demandedMillis = Math.max(0, Math.min(RetryAfter.MAX.toMillis(), demandedMillis));
    }

    static OrderSchedule succeeded(Instant now, Duration rest) {
        return new OrderSchedule(0, 0, 0, now, rest.toMillis());
    }

    OrderSchedule failed(OrderFailed failure) {
        long least = switch (failure.reason()) {
            case UNREACHABLE, UNTRUSTED, STORAGE -> FIRST_SHORT_PAUSE_MILLIS;
            case NOT_VALIDATED, REFUSED, UNFINISHED -> FIRST_PAUSE_MILLIS;
        };
        long pause = Math.max(least, 2 * pauseMillis);
        return new OrderSchedule(pause, pause, failure.retryAfter().toMillis(), issuedAt, 0);
    }

    OrderSchedule after(long elapsedMillis) {
        long millis = Math.max(0, elapsedMillis);
        return new OrderSchedule(pauseMillis, leftMillis - millis, demandedMillis - millis, issuedAt, restMillis);
    }

    /** Only what the authority has demanded remains. */
    OrderSchedule withoutOwnPause() {
        return new OrderSchedule(pauseMillis, 0, demandedMillis, issuedAt, 0);
    }

    boolean hasLongestPause() {
        return pauseMillis == PAUSE_MILLIS_MAX;
    }

    boolean isDue(Instant now, Optional<CertifiedHosts> inUse) {
        return !now.isBefore(next(now, inUse));
    }

    /** The rest ends if the clock is set back to before its start. Rationale: it could otherwise last for years. */
    Instant next(Instant now, Optional<CertifiedHosts> inUse) {
        long rest = inUse.isPresent() ? restMillis : Math.min(PAUSE_MILLIS_MAX, restMillis);
        return Collections.max(List.of(
                now.plusMillis(Math.max(leftMillis, demandedMillis)),
                now.isBefore(issuedAt) ? now : issuedAt.plusMillis(Math.max(0, rest)),
                inUse.map(known -> known.from()
                                .plus(Duration.between(known.from(), known.until())
                                        .dividedBy(2)))
                        .orElse(now)));
    }
}
