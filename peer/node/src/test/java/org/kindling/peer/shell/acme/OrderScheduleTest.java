package org.kindling.peer.shell.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.shell.acme.OrderFailed.Reason;
import org.kindling.tracker.tls.CertifiedHosts;

final class OrderScheduleTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final Duration LIFETIME = Duration.ofHours(160);

    private OrderSchedule schedule = OrderSchedule.AT_ONCE;

    @Test
    void theFirstCertificateIsOrderedAtOnceAndTheNextAfterHalfOfItsLife() {
        assertThat(schedule.next(NOW, Optional.empty())).isEqualTo(NOW);

        schedule = OrderSchedule.succeeded(NOW, LIFETIME.dividedBy(4));

        assertThat(schedule.next(NOW, issuedAt(NOW))).isEqualTo(NOW.plus(Duration.ofHours(80)));
    }

    @Test
    void aClockThatIsAYearAheadOrdersAtMostFiveCertificatesAWeek() {
        schedule = OrderSchedule.succeeded(NOW, LIFETIME.dividedBy(4));

        assertThat(schedule.next(NOW, issuedAt(NOW.minus(Duration.ofDays(365)))))
                .isAfter(NOW.plus(Duration.ofDays(7).dividedBy(5)));
    }

    @Test
    void whenSuchAClockIsCorrectedTheCertificateIsRenewedInTime() {
        schedule = OrderSchedule.succeeded(NOW.plus(Duration.ofDays(365)), LIFETIME.dividedBy(4));

        assertThat(schedule.isDue(NOW.plus(Duration.ofHours(79)), issuedAt(NOW)))
                .isFalse();
        assertThat(schedule.isDue(NOW.plus(Duration.ofHours(80)), issuedAt(NOW)))
                .isTrue();
    }

    @Test
    void afterFailedValidationsThePauseDoublesUpToADay() {
        List<Long> minutes = new ArrayList<>();
        for (int failure = 0; failure < 13; failure++) {
            schedule = schedule.failed(new OrderFailed(Reason.NOT_VALIDATED, "connection refused"));
            minutes.add(
                    Duration.between(NOW, schedule.next(NOW, Optional.empty())).toMinutes());
        }

        assertThat(minutes).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 512L, 1024L, 1440L, 1440L);
    }

    @Test
    void theAuthorityCanDemandAPauseOfUpToAWeek() {
        schedule = schedule.failed(new OrderFailed(Reason.REFUSED, "too many", Duration.ofHours(34)));
        assertThat(schedule.next(NOW, Optional.empty())).isEqualTo(NOW.plus(Duration.ofHours(34)));

        schedule = schedule.failed(new OrderFailed(Reason.REFUSED, "too many", Duration.ofDays(999)));
        assertThat(schedule.next(NOW, Optional.empty())).isEqualTo(NOW.plus(Duration.ofDays(7)));
    }

    private static Optional<CertifiedHosts> issuedAt(Instant from) {
        return Optional.of(new CertifiedHosts(List.of("club.example"), List.of(), from, from.plus(LIFETIME)));
    }
}
