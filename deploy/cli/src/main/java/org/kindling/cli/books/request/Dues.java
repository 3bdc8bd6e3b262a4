package org.kindling.cli.books.request;

import java.util.List;
import java.util.stream.Stream;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.cli.transaction.Club;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;

/** The requests and orders of the kind dues, newest first. */
record Dues(Club club, List<RequestAnswer> all) {
    static Dues of(Club club) {
        club.requireTreasury();
        return new Dues(
                club,
                club.requests(club.treasury().address(), /* isOnlyAlive= */ false).stream()
                        .filter(request -> request.kind() == BookingKind.DUES)
                        .toList());
    }

    List<RequestAnswer> of(PublicKey payer) {
        return all.stream()
                .filter(request -> request.payer().equals(club.address(payer)))
                .toList();
    }

    /** The standing orders of a payer that have this category; empty text for none. */
    List<RequestAnswer> orders(PublicKey payer, String category) {
        return of(payer).stream()
                .filter(order ->
                        order.months() > 0 && order.category().orElse("").equalsIgnoreCase(category))
                .toList();
    }

    long arrears(PublicKey payer) {
        return of(payer).stream().mapToLong(RequestAnswer::arrears).sum();
    }

    /** The present members that have a name or were asked, then all others that can still pay. */
    List<PublicKey> payers() {
        return Stream.concat(
                        club.people().stream()
                                .filter(member -> !People.name(member).isEmpty()
                                        || !of(member.key()).isEmpty())
                                .map(MemberAnswer::key),
                        all.stream()
                                .filter(RequestAnswer::isAlive)
                                .map(request -> Club.terms(request).payer()))
                .distinct()
                .toList();
    }

    /** Whether further periods can begin. */
    static boolean runs(RequestAnswer order) {
        return order.waits() || order.state() == RequestAnswer.State.ACTIVE;
    }

    /** An order without consent cannot be stopped, only withdrawn. */
    static Payload ending(RequestAnswer order) {
        return new Payload.Answer(
                Club.terms(order), order.waits() ? Payload.Answer.Action.WITHDRAW : Payload.Answer.Action.STOP);
    }
}
