package org.kindling.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;

/**
 * A signed transaction and, if it is a payment that does not contain its reference, the one that stores it.
 *
 * <p>The payment comes first. Rationale: if the peer refuses it, nothing has been paid for the reference.
 */
public record SignedPayload(Transaction transaction, Optional<Transaction> reference) {
    /** Determines the fee and signs, or refuses with an exception of this type. */
    @FunctionalInterface
    public interface Pricing<E extends Exception> {
        Transaction sign(TransactionSigner signer, Payload payload) throws E;
    }

    /** @param forReference provides the nonce of the second transaction */
    public static <E extends Exception> SignedPayload of(
            Payload payload,
            Optional<String> reference,
            TransactionSigner next,
            TransactionSigner forReference,
            Pricing<E> pricing)
            throws E {
        boolean isTransfer = Payloads.transfer(payload).isPresent();
        if (next.containsReferences() && isTransfer) {
            return new SignedPayload(pricing.sign(next, containing(payload, reference)), Optional.empty());
        }
        Transaction transaction = pricing.sign(next, payload);
        if (reference.isEmpty() || !isTransfer) {
            return new SignedPayload(transaction, Optional.empty());
        }
        Payload stored = new PaymentReference(transaction.id(), reference.get()).inscription();
        return new SignedPayload(transaction, Optional.of(pricing.sign(forReference, stored)));
    }

    /** A payment with its reference in it; any other payload as it is. */
    public static Payload containing(Payload payload, Optional<String> reference) {
        return Payloads.transfer(payload)
                .filter(any -> reference.isPresent())
                .<Payload>map(transfer -> new Payload.Transfer(transfer.payments(), reference))
                .orElse(payload);
    }

    /** @throws IllegalArgumentException if the second transaction is no reference of the first */
    public static SignedPayload of(Transaction transaction, Optional<Transaction> reference) {
        reference.ifPresent(second -> Check.argument(
                PaymentReference.in(second)
                        .filter(stored -> stored.payment().equals(transaction.id())
                                && second.sender().equals(transaction.sender()))
                        .isPresent(),
                "the second transaction is no reference of the first"));
        return new SignedPayload(transaction, reference);
    }

    /** In the order in which they are submitted. */
    public List<Transaction> all() {
        List<Transaction> all = new ArrayList<>(List.of(transaction));
        reference.ifPresent(all::add);
        return all;
    }
}
