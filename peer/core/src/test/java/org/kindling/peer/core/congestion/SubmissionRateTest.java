package org.kindling.peer.core.congestion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.pay;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.ledger.Transaction;

final class SubmissionRateTest {
    private static final long SLOT = 1_000;
    /** Together more than the least that clients may always submit in a slot. */
    private static final List<Transaction> PAYMENTS = payments();

    private final SubmissionRate rate = new SubmissionRate(SLOT);
    private long now = 1_000_000;

    private static List<Transaction> payments() {
        List<Transaction> payments = new ArrayList<>();
        int bytes = 0;
        while (bytes <= 2 * Transaction.BYTES_MAX) {
            Transaction payment = pay(ALICE, payments.size(), BOB, 1);
            payments.add(payment);
            bytes += payment.sizeBytes();
        }
        return payments;
    }

    /** Submits payments until there is no room, and returns how many were taken. */
    private int submit(List<Transaction> payments) {
        int taken = 0;
        while (taken < payments.size() && rate.hasRoom(now)) {
            rate.taken(payments.get(taken), now);
            taken++;
        }
        return taken;
    }

    /** One slot, whose payments are included after this time. */
    private int slot(List<Transaction> payments, long millisToBlock) {
        now += SLOT;
        int taken = submit(payments);
        rate.included(payments.subList(0, taken).stream().map(Transaction::id).toList(), now + millisToBlock);
        return taken;
    }

    @Test
    void clientsMaySubmitLessAfterTheirPaymentsHaveWaitedLong() {
        slot(PAYMENTS, 3 * SLOT);
        slot(PAYMENTS, 3 * SLOT);

        now += 5 * SLOT;

        assertThat(submit(PAYMENTS)).isBetween(PAYMENTS.size() / 2, PAYMENTS.size() * 3 / 4);
    }

    @Test
    void aSingleLateBlockChangesNothing() {
        for (int i = 0; i < 3; i++) {
            slot(PAYMENTS, 3 * SLOT);
            slot(PAYMENTS, SLOT / 2);
        }

        now += 5 * SLOT;

        assertThat(submit(PAYMENTS)).isEqualTo(PAYMENTS.size());
    }

    @Test
    void forgedPaymentsDoNotUseUpTheLimit() {
        slot(PAYMENTS, 3 * SLOT);
        slot(PAYMENTS, 3 * SLOT);
        now += 5 * SLOT;
        int limit = submit(PAYMENTS);

        PAYMENTS.subList(0, limit).forEach(rate::forged);

        assertThat(submit(PAYMENTS)).isEqualTo(limit);
    }

    @Test
    void theyMaySubmitMoreAgainOnceBlocksIncludeThemSoon() {
        slot(PAYMENTS, 3 * SLOT);
        slot(PAYMENTS, 3 * SLOT);
        now += 5 * SLOT;

        for (int i = 0; i < 6; i++) {
            slot(PAYMENTS, SLOT / 2);
        }

        assertThat(slot(PAYMENTS, SLOT / 2)).isEqualTo(PAYMENTS.size());
    }

    @Test
    void fewPaymentsThatWaitLongChangeNothing() {
        slot(PAYMENTS.subList(0, 100), 100 * SLOT);
        now += 200 * SLOT;

        assertThat(submit(PAYMENTS)).isEqualTo(PAYMENTS.size());
    }

    @Test
    void thereIsNoLimitWhereValidatorsDoNotTakeTurns() {
        SubmissionRate free = new SubmissionRate(0);
        for (int i = 0; i < 100; i++) {
            PAYMENTS.forEach(payment -> free.taken(payment, now));
        }

        assertThat(free.hasRoom(now)).isTrue();
    }
}
