package org.kindling.peer.core.chain.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.TransactionBody;

/** A fork inherits the bookings that can still be reversed. Notices of closing and invitations end. */
public final class ForkCharges {
    private record Booked(Address payee, Hash mark) {
        Address at(EntryKind kind) {
            return kind.at(payee, mark);
        }
    }

    private final List<Booked> bookings = new ArrayList<>();
    private final Set<Address> payBackMarks = new TreeSet<>();
    private final Set<PublicKey> invitations = new TreeSet<>();

    void note(TransactionBody body) {
        StoredCharges.reversibleIn(body)
                .forEach(paid -> bookings.add(new Booked(
                        paid.to(), Charge.mark(body.id(), paid.purpose().kind()))));
        for (Request request : Payloads.requests(body)) {
            request.corrects()
                    .map(Payload.Booking::payBackMark)
                    .ifPresent(mark -> payBackMarks.add(EntryKind.BOOKED.at(request.from(), mark)));
        }
        if (body.payload() instanceof PayloadV2.RecoverKeys vote) {
            invitations.add(vote.recovery().content().signers().keys().get(0));
        }
    }

    /** Adds the values that a fork gets; it has had no pauses. */
    void carry(StateView state, Map<Address, Long> values) {
        payBackMarks.forEach(entry -> values.put(entry, state.number(entry)));
        for (Booked booked : bookings) {
            long rest = StoredCharges.reversible(state, booked.payee(), booked.mark());
            if (rest > 0) {
                values.put(booked.at(EntryKind.REVERSIBLE), rest);
                values.put(
                        booked.at(EntryKind.REVERSIBLE_UNTIL),
                        StoredCharges.reversibleUntil(state, booked.payee(), booked.mark()));
            }
        }
    }

    /** The entries of this kind for all bookings, inherited or not. */
    public Stream<Address> ofBookings(EntryKind kind) {
        return bookings.stream().map(booked -> booked.at(kind));
    }

    /** The entries of invitations to kept accounts. */
    public Stream<Address> ofInvitations() {
        return invitations.stream()
                .flatMap(key -> Stream.of(EntryKind.TAKEOVER_UNTIL.at(key), EntryKind.INVITATION.at(key)));
    }
}
