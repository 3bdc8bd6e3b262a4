package org.kindling.peer.shell.acme;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.kindling.tracker.tls.CertifiedHosts;

/**
 * Says when to order: without a certificate at once, otherwise after half of its life.
 *
 * <p>Rationale for the pauses: Let's Encrypt allows five failed validations an hour and five certificates a week for
 * one name, and a wrong clock makes every new certificate look due.
 */
final class OrderSchedule {
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);

    /** These attempts cost the authority nothing, and a machine that has just started may lack its network. */
    private static final Duration FIRST_PAUSE_WITHOUT_ORDER = Duration.ofSeconds(5);

    private static final Duration PAUSE_MAX = Duration.ofHours(1);
    private static final Duration DEMANDED_PAUSE_MAX = Duration.ofDays(7);

    private Instant pausedAt = Instant.MIN;
    private Instant pausedUntil = Instant.MIN;
    private Duration pause = Duration.ZERO;

    /** A pause ends if the clock is set back to before its start. Rationale: it could otherwise last for years. */
    boolean isDue(Instant now, Optional<CertifiedHosts> inUse) {
        if (now.isBefore(pausedAt)) {
            pausedUntil = Instant.MIN;
        }
        return !now.isBefore(next(inUse));
    }

    Instant next(Optional<CertifiedHosts> inUse) {
        return inUse.map(known -> known.from()
                        .plus(Duration.between(known.from(), known.until()).dividedBy(2)))
                .filter(pausedUntil::isBefore)
                .orElse(pausedUntil);
    }

    void succeeded(Instant now, Duration lifetime) {
        pause = Duration.ZERO;
        pausedAt = now;
        pausedUntil = now.plus(lifetime.dividedBy(4));
    }

    void failed(Instant now, OrderFailed failure) {
        Duration least = switch (failure.reason()) {
            case UNREACHABLE, UNTRUSTED, STORAGE -> FIRST_PAUSE_WITHOUT_ORDER;
            case NOT_VALIDATED, REFUSED -> FIRST_PAUSE;
        };
        pause = within(pause.multipliedBy(2), least, PAUSE_MAX);
        Duration demanded =
                failure.retryAt().map(time -> Duration.between(now, time)).orElse(Duration.ZERO);
        pausedAt = now;
        pausedUntil = now.plus(within(demanded, pause, DEMANDED_PAUSE_MAX));
    }

    private static Duration within(Duration value, Duration least, Duration most) {
        return value.compareTo(least) < 0 ? least : value.compareTo(most) > 0 ? most : value;
    }
}
