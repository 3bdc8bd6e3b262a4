package org.kindling.api.books;

import org.kindling.protocol.ledger.Purpose;

/** {@link Purpose.Kind} in answers. */
public enum BookingKind {
    PAYMENT,
    DEPOSIT,
    WITHDRAWAL,
    DUES,
    EXPENSE,
    CORRECTION,
    WRITE_OFF,
    /** A value of a later release. */
    UNKNOWN;

    public static BookingKind of(Purpose.Kind kind) {
        return valueOf(kind.name());
    }
}
