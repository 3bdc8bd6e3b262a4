package org.kindling.protocol.ledger;

import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;

/**
 * What one account is asked to pay another: once, or as a standing order.
 *
 * <p>The state has only its {@link Progress}, under its {@link #id}, and each transaction about it repeats it.
 * Rationale: one entry then proves all of it, and histories follow from blocks alone.
 *
 * @param payer the first key of the account that pays
 * @param amount for each period
 * @param serial tells equal requests apart. A random one also keeps others from guessing the id
 * @param corrects as in a booking, which one of several signers has begun as this request
 * @param once likewise; the payer uses the mark when it agrees or pays
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Request(
        PublicKey payer,
        Address payee,
        Amount amount,
        Purpose purpose,
        Schedule schedule,
        long serial,
        Optional<Hash> corrects,
        Optional<Hash> once) {
    private static final byte[] ID = {0};
    private static final byte[] COLLECTOR = {(byte) 255};

    public Request {
        Check.argument(!amount.isZero(), "a request for zero units");
        Check.argument(
                amount.units() <= Amount.MAX_UNITS / schedule.periods(), "all periods together exceed %s", Amount.MAX);
        ExactNumber.require(serial, "serial");
        Check.argument(
                !schedule.isRecurring() || corrects.isEmpty() && once.isEmpty(),
                "an order has no mark, and corrects nothing");
    }

    /** One that stands for no booking. */
    public Request(PublicKey payer, Address payee, Amount amount, Purpose purpose, Schedule schedule, long serial) {
        this(payer, payee, amount, purpose, schedule, serial, Optional.empty(), Optional.empty());
    }

    public Request withSerial(long other) {
        return new Request(payer, payee, amount, purpose, schedule, other, corrects, once);
    }

    /** The request with which one of several signers begins a booking that has one payment. */
    public static Request of(PublicKey payer, Payload.Booking booking, long serial) {
        Check.argument(booking.payments().size() == 1, "a request has one payee");
        Payment payment = booking.payments().get(0);
        return new Request(
                payer,
                payment.to(),
                payment.amount(),
                booking.purpose(),
                Schedule.ONCE,
                serial,
                booking.corrects(),
                booking.once());
    }

    /**
     * Decodes a request.
     *
     * @throws MalformedException if the bytes are not exactly one request
     */
    public static Request decode(byte[] bytes) throws MalformedException {
        return BooksCodec.REQUEST.decode(bytes);
    }

    public byte[] encoded() {
        return BooksCodec.toSchema(this).toByteArray();
    }

    public Hash id() {
        return Hash.tagged(Domain.BOOKS, ID, encoded());
    }

    /** The address of the account that pays. */
    public Address from() {
        return Address.of(payer);
    }

    /** The amount of so many periods. */
    public Amount times(int periods) {
        return Amount.of(Math.multiplyExact(amount.units(), periods));
    }

    /**
     * The sender of each {@link Payload.Collect}. Rationale: everyone knows this key, so all peers sign the same
     * transaction, and its nonce admits one at a time.
     */
    public KeyPair collector() {
        return KeyPair.fromSeed(
                Hash.tagged(Domain.BOOKS, COLLECTOR, id().toArray()).bytes());
    }
}
