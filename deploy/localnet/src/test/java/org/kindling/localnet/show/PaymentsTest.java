package org.kindling.localnet.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.crypto.Hash;

final class PaymentsTest {
    private static final Hash ONE = Hash.sha256(new byte[] {1});
    private static final Hash TWO = Hash.sha256(new byte[] {2});

    private final Payments payments = new Payments(5);

    @Test
    void aPaymentCountsInTheSecondOfItsSubmissionUntilItIsFinal() {
        payments.submitted(ONE, 7);
        assertThat(payments.changes()).containsExactly(new Payments.Second(7, 0, 0, 1, 0, 0, 0));

        payments.update(Set.of(ONE), Set.of(), 8);
        assertThat(payments.changes()).containsExactly(new Payments.Second(7, 0, 1, 0, 0, 0, 0));

        payments.update(Set.of(), Set.of(ONE), 10);
        assertThat(payments.changes()).containsExactly(new Payments.Second(7, 1, 0, 0, 0, 1, 3));
        assertThat(payments.changes()).isEmpty();
    }

    @Test
    void aPaymentInAnAbandonedBlockWaitsAgain() {
        payments.submitted(ONE, 0);
        payments.update(Set.of(ONE), Set.of(), 5);

        payments.update(Set.of(), Set.of(), 5);

        assertThat(payments.all()).containsExactly(new Payments.Second(0, 0, 0, 1, 0, 0, 0));
    }

    @Test
    void aPaymentWithoutAnAnswerCountsAsFailedUntilItIsFoundInABlock() {
        payments.submitted(ONE, 3);
        payments.submitted(TWO, 3);
        payments.failed(ONE);
        payments.failed(TWO);
        payments.failed(4);
        payments.update(Set.of(), Set.of(), 5);
        assertThat(payments.all())
                .containsExactly(new Payments.Second(3, 0, 0, 0, 2, 0, 0), new Payments.Second(4, 0, 0, 0, 1, 0, 0));

        payments.update(Set.of(ONE), Set.of(TWO), 5);

        assertThat(payments.all())
                .containsExactly(new Payments.Second(3, 1, 1, 0, 0, 1, 2), new Payments.Second(4, 0, 0, 0, 1, 0, 0));
    }

    @Test
    void aPaymentThatIsFinalAfterAStallIsNotFinalInTimeAndKeepsItsWait() {
        payments.submitted(ONE, 2);
        payments.update(Set.of(ONE), Set.of(), 3);

        payments.update(Set.of(), Set.of(ONE), 42);

        assertThat(payments.all()).containsExactly(new Payments.Second(2, 1, 0, 0, 0, 0, 40));
    }

    @Test
    void anOldFailureStaysAFailure() {
        payments.submitted(ONE, 2);
        payments.failed(ONE);

        payments.update(Set.of(), Set.of(ONE), 42);

        assertThat(payments.all()).containsExactly(new Payments.Second(2, 0, 0, 0, 1, 0, 0));
    }
}
