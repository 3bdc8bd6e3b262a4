package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.ConflictSide.Fate;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;

class ConflictSideTest {
    private static final List<KeyPair> VALIDATORS = StakeChainFixture.keys(1);
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, VALIDATORS);
    private static final Address PAYEE = Address.of(BlockFixture.BOB.publicKey());

    private static Transaction signed(long nonce, long expiry, Payload payload) {
        return new TransactionBody(
                        SPEC.id(),
                        SPEC.rulesId(),
                        BlockFixture.ALICE.publicKey(),
                        nonce,
                        SPEC.feePerKibMin(),
                        Height.of(expiry),
                        payload)
                .sign(BlockFixture.ALICE);
    }

    private static Transaction pay(long nonce, long... amounts) {
        return signed(
                nonce,
                100,
                new Payload.Transfer(LongStream.of(amounts)
                        .mapToObj(amount -> new Payment(PAYEE, Amount.of(amount)))
                        .toList()));
    }

    private static ConflictSide side(Transaction... finals) {
        StakeChainFixture chain = new StakeChainFixture(SPEC, VALIDATORS, PAYEE, 0);
        List.of(finals).forEach(chain::order);
        ConflictSide side = new ConflictSide(SPEC, Height.GENESIS);
        assertThat(side.add(chain.grow())).isTrue();
        return side;
    }

    private static List<Fate> fates(ConflictSide left, ConflictSide kept) {
        return left.missingOn(kept).stream().map(ConflictSide.Entry::fate).toList();
    }

    @Test
    void aPaymentIsVoidOnceItsNonceIsUsedOrItHasExpired() {
        ConflictSide left =
                side(pay(0, 5), pay(1, 5), pay(2, 7), signed(3, 1, Payload.Transfer.to(PAYEE, Amount.of(8))));
        ConflictSide kept = side(pay(0, 5), pay(1, 9));

        assertThat(fates(left, kept)).containsExactly(Fate.VOID, Fate.OPEN, Fate.VOID);
        assertThat(left.openOn(kept)).containsExactly(pay(2, 7));
    }

    @Test
    void aRivalThatIsNotFinalMakesNothingVoid() {
        ConflictSide kept = side();
        kept.addWaiting(pay(0, 9));

        assertThat(fates(side(pay(0, 5)), kept)).containsExactly(Fate.OPEN);
    }

    @Test
    void oneNewPaymentRepeatsOneOfTwoEqualOnes() {
        ConflictSide kept = side(pay(0, 1), pay(1, 2));
        kept.addWaiting(pay(2, 5));

        assertThat(fates(side(pay(0, 5), pay(1, 5)), kept)).containsExactly(Fate.REPEATED, Fate.VOID);
    }

    @Test
    void neitherATransferThatWasPartlyRepeatedNorAnotherPayloadIsResent() {
        ConflictSide left = side(pay(0, 1), pay(1, 5, 6), signed(2, 100, new Payload.Notarisation(Hash.ZERO)));
        ConflictSide kept = side(pay(0, 5));

        assertThat(fates(left, kept)).containsExactly(Fate.VOID, Fate.DUPLICATE, Fate.OPEN, Fate.OPEN);
        assertThat(left.openOn(kept)).isEmpty();
    }

    @Test
    void aWaitingPaymentIsListedUnlessItWaitsOnBothSides() {
        ConflictSide left = side();
        ConflictSide kept = side();
        left.addWaiting(pay(0, 5));
        left.addWaiting(pay(1, 6));
        kept.addWaiting(pay(0, 5));

        assertThat(left.openOn(kept)).containsExactly(pay(1, 6));
    }
}
