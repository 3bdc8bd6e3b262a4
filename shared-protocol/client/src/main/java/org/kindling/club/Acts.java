package org.kindling.club;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/** Divides an act on the books into transactions. */
public final class Acts {

    private Acts() {}

    /**
     * One payload for each recipient of a booking, or each payer of a request, if debts are private. Rationale: a
     * member gets no proof of a transaction that also concerns others. A booking with a mark stays whole, because a
     * mark holds for one transaction.
     */
    public static List<Payload> oneForEach(Payload act, boolean areDebtsPrivate) {
        if (areDebtsPrivate && act instanceof Payload.Ask ask) {
            return ask.shares().stream()
                    .<Payload>map(
                            share -> new Payload.Ask(List.of(share), ask.purpose(), ask.schedule(), serial(ask, share)))
                    .toList();
        }
        return Payloads.booking(act)
                .filter(booking -> areDebtsPrivate && booking.once().isEmpty())
                .map(whole -> whole.payments().stream()
                        .<Payload>map(one ->
                                new Payload.Booking(List.of(one), whole.purpose(), whole.corrects(), whole.once()))
                        .toList())
                .orElse(List.of(act));
    }

    /** A shared random serial would give each payer the ids of the others' requests. A counted one must stay. */
    private static long serial(Payload.Ask ask, Payload.Ask.Share share) {
        byte[] shared = ByteBuffer.allocate(Long.BYTES).putLong(ask.serial()).array();
        boolean stays = ask.shares().size() == 1 || ask.serial() <= Integer.MAX_VALUE;
        return stays ? ask.serial() : serial(Hash.sha256(shared, share.payer().toArray()));
    }

    /** As few payloads as open any number of requests. */
    public static List<Payload.Ask> asks(
            List<Payload.Ask.Share> shares, Purpose purpose, Schedule schedule, long serial) {
        int most = Payload.Transfer.PAYMENTS_MAX;
        return IntStream.iterate(0, first -> first < shares.size(), first -> first + most)
                .mapToObj(first -> shares.subList(first, Math.min(shares.size(), first + most)))
                .map(part -> new Payload.Ask(part, purpose, schedule, serial))
                .toList();
    }

    public static Request withSerial(Request terms, long serial) {
        return terms.withSerial(serial);
    }

    /** The serial of the request by which signers propose a booking with this mark; the same for all of them. */
    public static long serial(Hash mark) {
        return mark.bytes().longAt(0) & Amount.MAX_UNITS;
    }
}
