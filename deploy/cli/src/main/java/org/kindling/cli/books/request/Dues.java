package org.kindling.cli.books.request;

import java.util.List;
import java.util.stream.Stream;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.cli.transaction.Club;
import org.kindling.protocol.crypto.PublicKey;

/** The requests and orders of the kind dues, newest first. */
record Dues(Club club, List<RequestAnswer> all) {
    static Dues of(Club club) {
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
}
