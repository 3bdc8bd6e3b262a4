package org.kindling.api.books;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Request;

/**
 * A request or a standing order, in the newest block.
 *
 * @param amount for each period
 * @param date as {@code 2027-01-31}: the first day of an order, or the last day for a single payment
 * @param months the length of a period; 0 for a single payment
 * @param periods how many are to be paid at most; fewer than at first once it has ended
 * @param paid how many periods are paid
 * @param arrears the units that are due and not paid; also of an order to which the payer has not consented yet
 * @param nextDate the first day of the first period that is not paid
 * @param cosigned while it waits: the signers of the payer that have voted for it; absent if there are none
 * @param transaction the one that made it
 * @param termsHex its encoding, whose hash is the id; an answer to it needs that
 * @param needsConsent true if it was agreed, but is not collected until the payer accepts it again: after a stop, or a
 *     change of its keys; otherwise absent
 * @param paidByHand the units of bookings that count for these dues; {@code paid} includes their whole periods
 * @param surplus the units of bookings that pay no period, also those of an unknown category or before any dues
 */
public record RequestAnswer(
        Hash id,
        State state,
        String payer,
        String payee,
        long amount,
        BookingKind kind,
        Optional<String> category,
        Optional<String> reference,
        Optional<String> date,
        int months,
        int periods,
        int paid,
        long arrears,
        Optional<String> nextDate,
        Optional<List<PublicKey>> cosigned,
        Instant made,
        Hash transaction,
        String termsHex,
        Optional<Boolean> needsConsent,
        Optional<Long> paidByHand,
        Optional<Long> surplus) {
    /** One that needs no new consent, and was not paid by hand. */
    public RequestAnswer(
            Hash id,
            State state,
            String payer,
            String payee,
            long amount,
            BookingKind kind,
            Optional<String> category,
            Optional<String> reference,
            Optional<String> date,
            int months,
            int periods,
            int paid,
            long arrears,
            Optional<String> nextDate,
            Optional<List<PublicKey>> cosigned,
            Instant made,
            Hash transaction,
            String termsHex) {
        this(
                id,
                state,
                payer,
                payee,
                amount,
                kind,
                category,
                reference,
                date,
                months,
                periods,
                paid,
                arrears,
                nextDate,
                cosigned,
                made,
                transaction,
                termsHex,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public enum State {
        /** It waits for the payer. */
        OPEN,
        /** It waits for the payer, and its day is over or its first period has begun. */
        OVERDUE,
        /** An order to which the payer has consented, or a co-signed payment until it is collected. */
        ACTIVE,
        /** An order without further periods; it may have arrears. */
        STOPPED,
        PAID,
        DECLINED,
        WITHDRAWN,
        /** A value of a later release. */
        UNKNOWN
    }

    /** Whether it waits for an answer of the payer. */
    public boolean waits() {
        return state == State.OPEN || state == State.OVERDUE;
    }

    /** Whether the payer can accept or decline it: it {@link #waits}, or needs a new consent. */
    public boolean isPayable() {
        return waits() || needsConsent.orElse(false);
    }

    /** Whether anything can still be paid. */
    public boolean isAlive() {
        return paid < periods;
    }

    /**
     * What was asked, by which the other fields can be checked.
     *
     * @throws MalformedException if the peer has sent other terms than those of the id
     */
    public Request terms() throws MalformedException {
        try {
            Request request = Request.decode(Bytes.fromHex(termsHex).toArray());
            Check.argument(request.id().equals(id), "the terms are not those of request %s", id.hex());
            return request;
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.UNREADABLE, String.valueOf(e.getMessage()), e);
        }
    }
}
