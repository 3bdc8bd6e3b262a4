package org.kindling.protocol.ledger;

import java.nio.charset.StandardCharsets;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;

/**
 * The name that a payer gives a payment, so that the ledger makes it once for that account.
 *
 * <p>Rationale for ASCII: an id must have the same bytes in every shell, language and normal form.
 */
public record PaymentId(String text) {
    public static final int CHARACTERS_MAX = 128;

    private static final byte[] TAG = {(byte) 252};

    public PaymentId {
        Check.argument(
                !text.isEmpty()
                        && text.length() <= CHARACTERS_MAX
                        && text.chars().allMatch(c -> c > ' ' && c <= '~'),
                "a payment id has 1 to %s ASCII letters, digits or signs, and no blank",
                CHARACTERS_MAX);
    }

    /** For {@link Payload.Booking#onlyOnce}. Ledgers store it, so it can never change. */
    public Hash mark() {
        return Hash.tagged(Domain.BOOKS, TAG, text.getBytes(StandardCharsets.US_ASCII));
    }
}
