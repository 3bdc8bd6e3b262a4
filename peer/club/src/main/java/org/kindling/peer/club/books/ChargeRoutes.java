package org.kindling.peer.club.books;

import static org.kindling.peer.shell.api.request.Readers.FROM_MEMORY;
import static org.kindling.peer.shell.api.request.Readers.wallets;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.ChargesAnswer;
import org.kindling.api.books.KeptAnswer;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.entry.StoredTakeovers;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Payload;

/** What the treasury may take from an account, and which accounts it keeps. */
public record ChargeRoutes(PeerAccess peer) {
    void addTo(RouteTable table) {
        table.serve(PeerRoutes.KEPT, wallets(FROM_MEMORY), (context, who) -> peer.ask(view -> kept(view::account)));
        table.serve(PeerRoutes.CHARGES, wallets(FROM_MEMORY), (context, who) -> {
            PublicKey member = new PublicKey(
                    Parameters.hash(context, "key", "the first key of a member").bytes());
            Optional<Hash> booking =
                    Parameters.hashes(context, "booking", 1).stream().findFirst();
            who.visibility().require(Address.of(member));
            return peer.ask(view -> charges(view::account, member, booking));
        });
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public static ChargesAnswer charges(StateView state, PublicKey member, Optional<Hash> booking) {
        Address account = Address.of(member);
        return new ChargesAnswer(
                member,
                state.treasury(),
                state.account(account).balance().units() - state.debt(account),
                StoredTakeovers.isKept(state, member),
                Optional.of(StoredCharges.closingDueMillis(state, account))
                        .filter(due -> due > 0)
                        .map(Instant::ofEpochMilli),
                StoredCharges.isClosable(state, member),
                booking.flatMap(id -> reversible(state, account, id)),
                booking.filter(id -> state.isBooked(account, Payload.Booking.payBackMark(id)))
                        .isPresent());
    }

    private static Optional<ChargesAnswer.Reversible> reversible(StateView state, Address account, Hash booking) {
        return Charge.REVERSIBLE.stream()
                .map(kind -> new ChargesAnswer.Reversible(
                        BookingKind.of(kind),
                        StoredCharges.reversible(state, account, Charge.mark(booking, kind)),
                        Instant.ofEpochMilli(
                                StoredCharges.reversibleUntil(state, account, Charge.mark(booking, kind)))))
                .filter(found -> found.until().isAfter(Instant.EPOCH))
                .findFirst();
    }

    private static KeptAnswer kept(StateView state) {
        int needed = state.treasury().map(key -> state.signers(key).needed()).orElse(0);
        return new KeptAnswer(StoredNames.all(state).stream()
                .map(Inheritance.Member::key)
                .filter(key -> StoredTakeovers.isKept(state, key)
                        && state.member(key).role().isPresent())
                .map(key -> new KeptAnswer.Entry(
                        key,
                        StoredTakeovers.offer(state, key)
                                .map(offer -> new KeptAnswer.Takeover(
                                        offer.invitation(),
                                        Instant.ofEpochMilli(offer.untilMillis()),
                                        offer.voters(),
                                        Math.max(0, needed - offer.voters().size())))))
                .toList());
    }
}
