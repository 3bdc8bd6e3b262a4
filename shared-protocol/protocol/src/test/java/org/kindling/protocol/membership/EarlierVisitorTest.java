package org.kindling.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Purpose;

/** A program that was written before networks had members reads their transactions without failing. */
final class EarlierVisitorTest {

    @Test
    void joinIsAnInscriptionOfItsCredential() throws MalformedException {
        Payload join = MembershipSamples.join().body().payload();

        assertThat(new Payload.Join(MembershipCodec.credential(inscribed(join))))
                .isEqualTo(join);
    }

    @Test
    void decisionIsAnInscriptionOfItsChange() throws MalformedException {
        Payload removal = MembershipSamples.removal().body().payload();

        assertThat(new Payload.ChangeMember(MembershipCodec.change(inscribed(removal))))
                .isEqualTo(removal);
    }

    @Test
    @SuppressWarnings("deprecation")
    void kindsOfVersion2StillReachTheirCommonMethod() {
        Payload ready = new PayloadV2.Ready();
        Payload.Cases<Payload> visitor = new EarlierVisitor() {
            @Override
            public Payload ofVersion2(PayloadV2 payload) {
                return payload;
            }
        };

        assertThat(ready.fold(visitor)).isSameAs(ready);
        assertThat(ready.fold(new EarlierVisitor())).isInstanceOf(Payload.Inscription.class);
    }

    @Test
    void aBookingIsATransfer() {
        Payload.Booking booking = Payload.Booking.to(
                MembershipSamples.join().sender(), Amount.of(5), Purpose.of(Purpose.Kind.DUES, "May"));

        assertThat(booking.fold(new EarlierVisitor()))
                .isEqualTo(new Payload.Transfer(booking.payments(), Optional.of("May")));
    }

    private static byte[] inscribed(Payload payload) {
        return ((Payload.Inscription) payload.fold(new EarlierVisitor()))
                .content()
                .toArray();
    }

    private static class EarlierVisitor implements Payload.Cases<Payload> {
        @Override
        public Payload transfer(Payload.Transfer payload) {
            return payload;
        }

        @Override
        public Payload inscription(Payload.Inscription payload) {
            return payload;
        }

        @Override
        public Payload notarisation(Payload.Notarisation payload) {
            return payload;
        }

        @Override
        public Payload stake(Payload.Stake payload) {
            return payload;
        }

        @Override
        public Payload unstake(Payload.Unstake payload) {
            return payload;
        }

        @Override
        public Payload withdrawal(Payload.Withdrawal payload) {
            return payload;
        }

        @Override
        public Payload goOn(Payload.GoOn payload) {
            return payload;
        }
    }
}
