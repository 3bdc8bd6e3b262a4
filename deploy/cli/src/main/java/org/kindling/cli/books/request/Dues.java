package org.kindling.cli.books.request;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.People;
import org.kindling.api.member.RoleName;
import org.kindling.cli.member.Roster;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.club.DuesPlan;
import org.kindling.club.DuesStanding;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;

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

    /** Nothing for a former member. */
    List<RequestAnswer> declined(PublicKey payer) {
        return club.role(payer).isEmpty() ? List.of() : DuesStanding.declined(of(payer), System.currentTimeMillis());
    }

    /** The stored progress of dues that count as paid only by hand, and would run on after a pay-back; else none. */
    static Progress prepaid(Club club, RequestAnswer dues) {
        return dues.state() == RequestAnswer.State.PAID && dues.paidByHand().isPresent()
                ? club.progress(Club.terms(dues))
                : Progress.NONE;
    }

    /** Empty if they have ended. */
    Optional<Payload> ending(RequestAnswer order) {
        Progress.Stage prepaid = prepaid(club, order).stage();
        if (prepaid == Progress.Stage.OPEN) {
            return Optional.of(new Payload.Answer(Club.terms(order), Payload.Answer.Action.WITHDRAW));
        }
        return Optional.of(DuesPlan.ending(order))
                .filter(any -> DuesPlan.runs(order) || prepaid == Progress.Stage.AGREED);
    }

    /** The people who run a validator; lists of payees take them for machines. */
    static Stream<PublicKey> validating(Club club) {
        return club.members().stream()
                .filter(member -> member.role() == RoleName.VALIDATOR && People.isPersonal(People.name(member)))
                .map(MemberAnswer::key)
                .filter(key -> !club.isTreasury(key));
    }

    /** Names those who cannot be asked yet. */
    static void noteInvited(PeerOption peer, Printer printer) {
        List<String> names = Roster.of(peer, printer).invitedNames();
        if (!names.isEmpty()) {
            printer.message("only invited, so without dues: " + String.join(", ", names)
                    + "; repeat 'kindling dues set' once they have joined");
        }
    }

    /** The present members that have a person's name or were asked, then all others that can pay or have a surplus. */
    List<PublicKey> payers() {
        return Stream.concat(
                        club.members().stream()
                                .filter(member -> member.role() != RoleName.NONE && !club.isTreasury(member.key()))
                                .filter(member -> People.isPersonal(People.name(member))
                                        || !of(member.key()).isEmpty())
                                .map(MemberAnswer::key),
                        all.stream()
                                .filter(each -> each.isAlive() || each.surplus().isPresent())
                                .map(request -> Club.terms(request).payer()))
                .distinct()
                .toList();
    }
}
