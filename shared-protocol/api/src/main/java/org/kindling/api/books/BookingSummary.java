package org.kindling.api.books;

import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * What a transaction of version 3 of the rules is for, besides its reference.
 *
 * @param corrects the transaction that it pays back
 * @param request the id of the request that it pays or answers
 * @param mark by which a deposit is booked only once
 */
public record BookingSummary(
        BookingKind kind,
        Optional<String> category,
        Optional<Hash> corrects,
        Optional<Hash> request,
        Optional<Hash> mark) {
    /** Without a mark. */
    public BookingSummary(
            BookingKind kind, Optional<String> category, Optional<Hash> corrects, Optional<Hash> request) {
        this(kind, category, corrects, request, Optional.empty());
    }

    /** Empty unless the transaction is a booking, or about requests. */
    public static Optional<BookingSummary> of(TransactionBody body) {
        Payload payload = body.payload();
        return payload.statedPurpose()
                .map(purpose -> new BookingSummary(
                        BookingKind.of(purpose.kind()),
                        Optional.of(purpose.category()).filter(text -> !text.isEmpty()),
                        Payloads.booking(payload)
                                .flatMap(Payload.Booking::corrects)
                                .or(() -> Payloads.requests(body).stream()
                                        .findFirst()
                                        .flatMap(Request::corrects)),
                        Optional.of(Payloads.requests(body))
                                .filter(requests -> requests.size() == 1)
                                .map(requests -> requests.get(0).id()),
                        Payloads.booking(payload)
                                .flatMap(Payload.Booking::once)
                                .or(() -> Payloads.requests(body).stream()
                                        .findFirst()
                                        .flatMap(Request::once))
                                .filter(any -> purpose.kind() == Purpose.Kind.DEPOSIT)));
    }
}
