package org.kindling.api.books;

import java.time.Instant;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/**
 * What the treasury may take from the account of a member, in the newest block.
 *
 * @param member its first key
 * @param treasury its first key; absent if there is none
 * @param balance less the debt
 * @param kept whether the treasury keeps the account
 * @param closingDue when the notice of closing it is over, at the earliest; absent if none stands
 * @param closable whether that notice is over, and the member is removed
 * @param reversible of the transaction that was asked for; absent if nothing is left of it, or ever was
 * @param returned whether that transaction was reversed or paid back
 */
public record ChargesAnswer(
        PublicKey member,
        Optional<PublicKey> treasury,
        long balance,
        boolean kept,
        Optional<Instant> closingDue,
        boolean closable,
        Optional<Reversible> reversible,
        boolean returned) {
    /**
     * @param amount what was not paid back; 0 after the period
     * @param until the end of the period, at the earliest
     */
    public record Reversible(BookingKind kind, long amount, Instant until) {}
}
