package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.mempool.Origin;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.PaymentId;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;

/** A peer takes no payment that a waiting transaction makes void. */
final class WaitingPaymentsTest {
    private final ClubFixture club = new ClubFixture();
    private final Mempool pool = new Mempool(club.spec(), Limits.standard().mempool());
    private final Height next = club.chain().chain().height().next();

    @Test
    void nothingOfTheOldKeyFollowsAChangeOfKeys() {
        assertThat(submit(0, new PayloadV2.SetKeys(new AccountKeys(Signers.of(BEN.publicKey()), 0))))
                .isEmpty();

        assertThat(List.of(
                        ClubFixture.transfer(ANNA, 1),
                        marked("a"),
                        new Payload.Notarisation(Hash.ZERO),
                        new PayloadV2.SetKeys(new AccountKeys(Signers.of(ANNA.publicKey()), 0))))
                .allSatisfy(payload -> assertThat(submit(1, payload)).contains(Fault.WRONG_SIGNERS));
    }

    @Test
    void paymentsFollowAChangeThatKeepsTheKey() {
        submit(0, new PayloadV2.SetKeys(new AccountKeys(Signers.of(FOUNDER.publicKey()), 0)));

        assertThat(submit(1, ClubFixture.transfer(ANNA, 1))).isEmpty();
    }

    @Test
    void manyIdsWaitButEachOnce() {
        for (int i = 0; i < 300; i++) {
            assertThat(submit(i, marked("refund-" + i))).isEmpty();
        }

        assertThat(submit(300, marked("refund-7"))).contains(Fault.ALREADY_BOOKED);
    }

    @Test
    void anIdDoesNotOvertakeItself() {
        submit(1, marked("a"));

        assertThat(submit(0, marked("a"))).contains(Fault.ALREADY_BOOKED);
    }

    private static Payload marked(String id) {
        return ClubFixture.booking(ANNA, 1, Purpose.Kind.PAYMENT).onlyOnce(new PaymentId(id).mark());
    }

    private Optional<Fault> submit(int ahead, Payload payload) {
        Transaction transaction = club.signed(FOUNDER, ahead, payload);
        return pool.submittable(transaction, club.state(), next)
                .refusal()
                .or(() -> pool.readmit(transaction, Origin.LOCAL, club.state(), next)
                        .refusal());
    }
}
