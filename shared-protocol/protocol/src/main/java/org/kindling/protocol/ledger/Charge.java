package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * A {@link Request} by which the treasury takes units from an account. The treasury's signers {@link #vote} in the
 * payer's place, and validators collect it. It needs version 4 of the rules.
 *
 * <p>Its mark tells it from other requests. Rationale: clients of version 3 can then show and prove it.
 */
public enum Charge {
    /** Takes back a deposit or an expense, or a part of it. */
    REVERSAL,
    /** Pays out the balance of a removed member, after a notice. */
    CLOSING;

    /** The kinds of bookings that the treasury can reverse. */
    public static final List<Purpose.Kind> REVERSIBLE = List.of(Purpose.Kind.DEPOSIT, Purpose.Kind.EXPENSE);

    /** The default of {@link Setting#REVERSAL_PERIOD}, 60 days. */
    public static final long REVERSAL_MILLIS = 60 * 86_400_000L;

    /** How long a member can object to the closing of its account, 30 days. */
    public static final long NOTICE_MILLIS = 30 * 86_400_000L;

    private static final Hash CLOSING_MARK = Hash.tagged(Domain.BOOKS, new byte[] {(byte) 241});

    /** By the terms alone; the ledger also demands that the treasury is the payee. */
    public static Optional<Charge> of(Request request) {
        if (reversedKind(request).isPresent()) {
            return Optional.of(REVERSAL);
        }
        return request.purpose().kind() == Purpose.Kind.WITHDRAWAL
                        && request.once().equals(Optional.of(CLOSING_MARK))
                ? Optional.of(CLOSING)
                : Optional.empty();
    }

    /** The kind of the booking that a reversal takes back; empty for any other request. */
    public static Optional<Purpose.Kind> reversedKind(Request request) {
        return request.corrects()
                .filter(any -> request.purpose().kind() == Purpose.Kind.CORRECTION)
                .flatMap(booking -> REVERSIBLE.stream()
                        .filter(kind -> request.once().equals(Optional.of(mark(booking, kind))))
                        .findFirst());
    }

    /** The mark of a reversal of this transaction. */
    public static Hash mark(Hash booking, Purpose.Kind kind) {
        return Hash.tagged(Domain.BOOKS, new byte[] {(byte) 240, (byte) kind.code()}, booking.toArray());
    }

    /**
     * A reversal, for {@link Request#of}.
     *
     * @param booking the transaction that has moved the units
     * @param booked its kind and category, with a reference for the reversal
     */
    public static Payload.Booking reversal(Payment toTreasury, Hash booking, Purpose booked) {
        return new Payload.Booking(
                List.of(toTreasury),
                new Purpose(Purpose.Kind.CORRECTION, booked.category(), booked.reference()),
                Optional.of(booking),
                Optional.of(mark(booking, booked.kind())));
    }

    /** A closing, for {@link Request#of}. Rationale for its reference: earlier wallets show nothing else. */
    public static Payload.Booking closing(Payment toTreasury) {
        Purpose purpose = Purpose.of(Purpose.Kind.WITHDRAWAL, "Closing of the account");
        return Payload.Booking.to(toTreasury.to(), toTreasury.amount(), purpose).onlyOnce(CLOSING_MARK);
    }

    /** What each signer of the treasury sends with its own key, also for a {@link Signers#KEPT} account. */
    public static Payload.Cosign vote(PublicKey treasury, Request request) {
        return new Payload.Cosign(treasury, new Payload.Answer(request, Payload.Answer.Action.ACCEPT));
    }
}
