package org.kindling.client;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;

/**
 * What a wallet agrees to when it signs. Both clients and the commands sign through these terms, and submit through a
 * {@link TransactionSender}.
 *
 * @param validFor a transaction expires if it is in no block by then
 * @param feeMax the greatest fee that a peer may ask for, in units
 * @param feeMaxName the method or option that raises this limit, for the message of a refusal
 * @param fee replaces the fee that a peer asks for, whatever the limit is
 */
public record SigningTerms(Duration validFor, long feeMax, String feeMaxName, Optional<Amount> fee) {
    static final long FEE_MAX = 1_000;

    /** Seven days, and the lowest fee up to 1,000 units. */
    public static final SigningTerms STANDARD =
            new SigningTerms(Duration.ofDays(7), FEE_MAX, "withFeeMax", Optional.empty());

    public SigningTerms withValidity(Duration time) {
        return new SigningTerms(time, feeMax, feeMaxName, fee);
    }

    public SigningTerms withFeeMax(long units) {
        return new SigningTerms(validFor, units, feeMaxName, fee);
    }

    /** The next transaction of a wallet. Hold {@link Wallet#exclusively} from here until it is submitted. */
    public TransactionSigner next(PeerClient peer, NetworkAnswer network, Wallet wallet) throws IOException {
        return TransactionSigner.next(peer, network, wallet, validFor);
    }

    /** As {@link #sign(TransactionSigner, Payload)}; a reference that needs a transaction takes the next nonce. */
    public SignedPayload sign(TransactionSigner next, Payload payload, Optional<String> reference)
            throws RefusedException {
        return SignedPayload.of(payload, reference, next, next.follower(next), this::sign);
    }

    /** @throws RefusedException if the fee is above the limit, or several keys must sign */
    public Transaction sign(TransactionSigner signer, Payload payload) throws RefusedException {
        if (signer.needsOthers() && !payload.isFree()) {
            throw new RefusedException(
                    RefusedException.Reason.WRONG_SIGNERS,
                    "several keys must sign for this account, and this is only one of them; nothing was sent;"
                            + " begin the payment, and let the others co-sign it");
        }
        return signer.sign(payload, fee(signer, payload));
    }

    /** @throws RefusedException if the fee is above the limit, or this key is not one of several that must sign */
    public PartlySigned begin(TransactionSigner signer, Payload payload) throws RefusedException {
        if (!signer.needsOthers()) {
            throw new RefusedException(
                    RefusedException.Reason.WRONG_SIGNERS,
                    "this wallet is not one of several that must sign for the account; nothing was signed");
        }
        return signer.begin(payload, fee(signer, payload));
    }

    private Amount fee(TransactionSigner signer, Payload payload) throws RefusedException {
        if (fee.isPresent()) {
            return fee.get();
        }
        long lowest = signer.lowestFee(payload);
        if (lowest > feeMax) {
            throw new RefusedException(
                    RefusedException.Reason.FEE_TOO_HIGH,
                    "the peer asks for a fee of " + lowest + " units and the limit is " + feeMax
                            + "; nothing was sent; to pay this fee, raise the limit with " + feeMaxName);
        }
        return Amount.of(lowest);
    }
}
