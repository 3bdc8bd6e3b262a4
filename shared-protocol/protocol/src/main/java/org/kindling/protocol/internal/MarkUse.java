package org.kindling.protocol.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * What a transaction does with a mark that an account can use only once.
 *
 * @param terms the payment with its mark, also if a request has made it
 * @param pays false if the transaction only proposes the payment, or agrees to it
 */
public record MarkUse(Address account, Payload.Booking terms, boolean pays) {
    public static List<MarkUse> of(Transaction transaction) {
        return of(transaction.body());
    }

    public static List<MarkUse> of(TransactionBody body) {
        Optional<Payload.Booking> booking = Payloads.booking(body.payload());
        if (booking.flatMap(Payload.Booking::once).isPresent()) {
            return List.of(new MarkUse(Address.of(body.sender()), booking.orElseThrow(), /* pays= */ true));
        }
        List<MarkUse> uses = new ArrayList<>();
        for (Request request : Payloads.requests(body)) {
            if (request.once().isPresent()) {
                uses.add(new MarkUse(
                        request.from(),
                        new Payload.Booking(
                                List.of(new Payment(request.payee(), request.amount())),
                                request.purpose(),
                                request.corrects(),
                                request.once()),
                        Movement.of(body).stream()
                                .anyMatch(moved -> moved.request().isPresent())));
            }
        }
        return List.copyOf(uses);
    }

    public static boolean names(Transaction transaction, Address account, Hash mark) {
        return of(transaction).stream().anyMatch(use -> use.mark().equals(mark) && use.account.equals(account));
    }

    /** The terms with which this transaction pays for that mark; empty if it does not. */
    public static Optional<Payload.Booking> paidBy(TransactionBody body, Address account, Hash mark) {
        for (MarkUse use : of(body)) {
            if (use.pays && use.account.equals(account) && use.mark().equals(mark)) {
                return Optional.of(use.terms);
            }
        }
        return Optional.empty();
    }

    public Hash mark() {
        return terms.once().orElseThrow();
    }
}
