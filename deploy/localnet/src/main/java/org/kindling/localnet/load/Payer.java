package org.kindling.localnet.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** An account of a {@link PaymentLoad} and its next payments. One thread uses it at a time. */
public final class Payer {
    /** Peers refuse payments that are valid for much longer. */
    private static final Height EXPIRY = Height.of(1_000_000);

    private static final long FEE_MAX = 20;
    private static final long AMOUNT_MAX = 100;

    private final NetworkSpec spec;
    private final KeyPair key;
    private final Address payee;
    private final Optional<SplittableRandom> random;

    /** Signed payments in order of nonce; no peer has accepted those from {@link #next} on. */
    private final List<Transaction> signed = new ArrayList<>();

    private int next;
    private long nonceToSign;

    /** @param random chooses fees and amounts; without it both are 1 */
    Payer(NetworkSpec spec, KeyPair key, Address payee, Optional<SplittableRandom> random) {
        this.spec = spec;
        this.key = key;
        this.payee = payee;
        this.random = random;
    }

    /** A payment of one unit with a fee of one unit. */
    public static Transaction sign(NetworkSpec spec, KeyPair payer, long nonce, Address payee) {
        return sign(spec, payer, nonce, 1, Payload.Transfer.to(payee, Amount.of(1)));
    }

    private static Transaction sign(NetworkSpec spec, KeyPair payer, long nonce, long fee, Payload payload) {
        return new TransactionBody(spec.id(), spec.rulesId(), payer.publicKey(), nonce, Amount.of(fee), EXPIRY, payload)
                .sign(payer);
    }

    Address address() {
        return Address.of(key.publicKey());
    }

    /** The payment with this many before it that are not accepted; the same one until it is accepted. */
    Transaction payment(int ahead) {
        while (signed.size() <= next + ahead) {
            Payload payload = Payload.Transfer.to(payee, Amount.of(upTo(AMOUNT_MAX)));
            signed.add(sign(spec, key, nonceToSign++, upTo(FEE_MAX), payload));
        }
        return signed.get(next + ahead);
    }

    private long upTo(long max) {
        return random.map(chance -> 1 + chance.nextLong(max)).orElse(1L);
    }

    /** The number of signed payments that are not accepted. */
    int waiting() {
        return signed.size() - next;
    }

    /** Goes on to the following payment, if this is the next one. */
    boolean advancePast(Transaction payment) {
        if (waiting() == 0 || signed.get(next).body().nonce() != payment.body().nonce()) {
            return false;
        }
        next++;
        if (waiting() == 0) {
            signed.clear();
            next = 0;
        }
        return true;
    }

    /** Drops the payments that are not accepted, and signs the next one with this nonce. */
    void restartAt(long nonce) {
        signed.clear();
        next = 0;
        nonceToSign = nonce;
    }
}
