package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.PublicKey;

/** Requests, their progress, and the split of a bill. */
final class RequestTest {
    private static final Request ORDER = ThirdRulesSamples.ORDER;
    private static final List<PublicKey> THREE = IntStream.rangeClosed(1, 3)
            .mapToObj(n -> Samples.key(n).publicKey())
            .toList();

    @ParameterizedTest
    @CsvSource({"100, 4, 34 33 33", "101, 4, 34 34 33", "2, 4, 1 1", "100, 1, 33 33", "101, 3, 34 34"})
    void aBillIsSplitToTheUnitWithoutTheShareOfThePayee(long bill, int payee, String shares) {
        assertThat(Payload.Ask.split(Amount.of(bill), THREE, Samples.address(payee)))
                .map(share -> Long.toString(share.amount().units()))
                .containsExactly(shares.split(" ", -1));
    }

    @Test
    void allPeriodsTogetherFitAnAmount() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Request(
                        ORDER.payer(),
                        ORDER.payee(),
                        Amount.of(Amount.MAX_UNITS / 12 + 1),
                        ORDER.purpose(),
                        ORDER.schedule(),
                        0));
    }

    @Test
    void theLargestRequestCanBeReadAgain() throws MalformedException {
        String wide = Character.toString(0x1F6A3);
        Request largest = new Request(
                ORDER.payer(),
                ORDER.payee(),
                Amount.of(Amount.MAX_UNITS / 12),
                new Purpose(Purpose.Kind.DUES, wide.repeat(40), wide.repeat(140)),
                ORDER.schedule(),
                Amount.MAX_UNITS);

        assertThat(Request.decode(largest.encoded())).isEqualTo(largest);
        assertThat(Inheritance.Books.REQUESTS_MAX * (largest.encoded().length + 3))
                .isLessThan(Transaction.BYTES_MAX - 2_048);
    }

    @ParameterizedTest
    @EnumSource
    void theLargestProgressIsStoredExactly(Progress.Stage stage) {
        Progress progress = new Progress(stage, Schedule.PERIODS_MAX - 1, Schedule.PERIODS_MAX, 254);

        assertThat(Progress.of(progress.stored())).isEqualTo(progress);
    }

    @Test
    void aStoppedOrderOwesWhatHadBegunAndIsNeverCalledPaid() {
        Schedule monthly = ORDER.schedule();
        Progress stopped = new Progress(Progress.Stage.AGREED, 1, 12, 0).stopped(monthly, monthly.beginMillis(2));

        assertThat(stopped.arrears(monthly, monthly.beginMillis(9))).isEqualTo(2);
        assertThat(stopped.paying(2)).isEqualTo(new Progress(Progress.Stage.STOPPED, 3, 3, 0));
        assertThat(stopped.paying(2).isAlive()).isFalse();
    }
}
