package org.kindling.protocol.ledger;

import java.util.Arrays;
import org.kindling.protocol.Check;

/**
 * What a booking or a request is for.
 *
 * @param category a heading of the club's choice, by which statements add up; empty for none
 * @param reference as in a {@link PaymentReference}; empty for none
 */
public record Purpose(Kind kind, String category, String reference) {
    /** The longest category, in Unicode code points. */
    public static final int CATEGORY_CHARACTERS_MAX = 40;

    /** An ordinary payment that says nothing. */
    public static final Purpose NONE = new Purpose(Kind.PAYMENT, "", "");

    /** The kind of a booking. The ledger checks its direction. */
    public enum Kind {
        PAYMENT(0),
        /** From the treasury: the club has received cash or a bank transfer. */
        DEPOSIT(1),
        /** To the treasury: the club has paid out cash. */
        WITHDRAWAL(2),
        /** To the treasury. */
        DUES(3),
        /** From the treasury: a member has paid for the club. */
        EXPENSE(4),
        CORRECTION(5),
        /** From the treasury: the club gives up a debt. */
        WRITE_OFF(6);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        static Kind of(int code) {
            return Arrays.stream(values())
                    .filter(kind -> kind.code == code)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no kind of booking has the code " + code));
        }

        int code() {
            return code;
        }

        public boolean isFromTreasury() {
            return this == DEPOSIT || this == EXPENSE || this == WRITE_OFF;
        }

        public boolean isToTreasury() {
            return this == WITHDRAWAL || this == DUES;
        }
    }

    public Purpose {
        int characters = category.codePointCount(0, category.length());
        Check.argument(
                characters <= CATEGORY_CHARACTERS_MAX,
                "a category has at most %s characters, not %s",
                CATEGORY_CHARACTERS_MAX,
                characters);
        if (!category.isEmpty()) {
            PaymentReference.requireLine(category, "category");
        }
        if (!reference.isEmpty()) {
            PaymentReference.requireText(reference);
        }
    }

    /** Without a category. */
    public static Purpose of(Kind kind, String reference) {
        return new Purpose(kind, "", reference);
    }
}
