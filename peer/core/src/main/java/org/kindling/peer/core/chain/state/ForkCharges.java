package org.kindling.peer.core.chain.state;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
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
    /** The entries that may hold the rest of a booking. An inheritance does not tell the kinds of its entries. */
    private final Set<Address> candidates = new TreeSet<>();

    private final Set<Address> payBackMarks = new TreeSet<>();
    private final Set<PublicKey> invitations = new TreeSet<>();

    void note(TransactionBody body, StateView after) {
        StoredCharges.reversibleIn(body)
                .forEach(paid -> candidates.add(StoredCharges.restEntry(
                        after, paid.to(), Charge.mark(body.id(), paid.purpose().kind()))));
        for (Request request : Payloads.requests(body)) {
            request.corrects()
                    .map(Payload.Booking::payBackMark)
                    .ifPresent(mark -> payBackMarks.add(EntryKind.BOOKED.at(request.from(), mark)));
        }
        if (body.payload() instanceof PayloadV2.RecoverKeys vote) {
            invitations.add(vote.recovery().content().signers().keys().get(0));
        }
    }

    void noteInherited(Address entry) {
        candidates.add(entry);
    }

    /** Adds the values that a fork gets; it has had no pauses. */
    void carry(StateView state, Map<Address, Long> values) {
        payBackMarks.forEach(entry -> values.put(entry, state.number(entry)));
        rests(state).forEach(rest -> {
            long until = StoredCharges.reversibleUntil(state, rest);
            boolean isOpen = state.clockMillis() < until;
            values.put(rest, isOpen ? state.number(rest) : 0);
            values.put(StoredCharges.endEntry(rest), isOpen ? until : 0);
        });
    }

    private Stream<Address> rests(StateView state) {
        return candidates.stream().filter(entry -> StoredCharges.reversibleUntil(state, entry) > 0);
    }

    /** The entries of all bookings, inherited or not. */
    public Stream<Address> ofBookings(StateView state) {
        return rests(state).flatMap(rest -> Stream.of(rest, StoredCharges.endEntry(rest)));
    }

    /** The entries of invitations to kept accounts. */
    public Stream<Address> ofInvitations() {
        return invitations.stream()
                .flatMap(key -> Stream.of(EntryKind.TAKEOVER_UNTIL.at(key), EntryKind.INVITATION.at(key)));
    }
}
