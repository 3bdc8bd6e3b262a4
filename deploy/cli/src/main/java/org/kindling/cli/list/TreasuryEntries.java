package org.kindling.cli.list;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.MovementSummary;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.HistoryQuery;
import org.kindling.client.PeerClient;
import org.kindling.club.BankEntry;
import org.kindling.club.BankMatching;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/** Reads the bookings that the rows of a bank may stand for. */
public final class TreasuryEntries {
    private static final Duration INDEX_TIMEOUT = Duration.ofMinutes(2);
    private static final Set<BookingKind> KINDS =
            Set.of(BookingKind.DEPOSIT, BookingKind.CORRECTION, BookingKind.WITHDRAWAL);

    private TreasuryEntries() {}

    /** Warns if a recent import has booked the amount of a deposit, and tells whether it has. */
    public static boolean warnsOfImport(Payload.Booking deposit, Club club, Dispatch dispatch) {
        if (deposit.purpose().kind() != Purpose.Kind.DEPOSIT || BankEntry.isCash(deposit.purpose())) {
            return false;
        }
        Optional<BankEntry> twin = BankMatching.importedLike(deposit, since(LocalDate.MAX, club, dispatch.peer()));
        twin.ifPresent(row -> dispatch.printer()
                .message("warning: an import has " + (row.begun().isPresent() ? "begun" : "booked") + " a transfer of "
                        + club.text(row.units()) + " on " + row.day() + " for " + club.name(club.text(row.member()))
                        + "; if this is the same money, it counts twice; cash is booked with --reference cash"));
        return twin.isPresent();
    }

    /** Those that can concern rows from this day on, oldest first, and then those that are begun. */
    static List<BankEntry> since(LocalDate first, Club club, PeerOption peer) {
        // Read first, so that a request is seen here or, once it is collected, in the history.
        Map<Hash, BankEntry> begun = new LinkedHashMap<>();
        for (RequestAnswer request : club.requests(Address.of(club.treasury().key()), /* isOnlyAlive= */ true)) {
            if (KINDS.contains(request.kind())
                    && request.months() == 0
                    && (!request.waits()
                            || request.cosigned().isPresent()
                            || request.kind() == BookingKind.CORRECTION
                                    && request.payee().equals(club.treasury().address())
                            || Club.terms(request).once().isPresent())) {
                begun.put(
                        request.id(),
                        BankEntry.of(
                                Club.terms(request), Address.of(club.treasury().key()), request.made()));
            }
        }
        LocalDate day = Collections.max(List.of(
                LocalDate.EPOCH,
                Collections.min(List.of(first, LocalDate.now(ZoneOffset.UTC))).minusDays(BankMatching.DAYS_APART_MAX)));
        ApiRoute.Target<Void, HistoryAnswer> newest = PeerRoutes.HISTORY
                .at(club.treasury().address())
                .with("kind", "transaction")
                .with("since", day.atStartOfDay(ZoneOffset.UTC).toInstant())
                .with("count", HistoryQuery.COUNT_MAX);
        long height = peer.query(PeerClient::head).height();
        HistoryAnswer page = WaitOption.within(
                        INDEX_TIMEOUT,
                        () -> Optional.of(peer.answer(newest).value()).filter(answer -> answer.indexedTo() >= height))
                .orElseThrow(() ->
                        new CommandFailed(ExitCode.NOT_READY, "the peer still builds its index; try again later"));
        List<BankEntry> entries = new ArrayList<>();
        while (true) {
            page.lines()
                    .forEach(line -> line.booking()
                            .filter(booking -> KINDS.contains(booking.kind()))
                            .ifPresent(booking -> entries(line, booking, club, peer)
                                    .forEach(entry -> {
                                        entries.add(entry);
                                        booking.request().ifPresent(begun::remove);
                                    })));
            if (page.next().isEmpty()) {
                Collections.reverse(entries);
                entries.addAll(begun.values());
                return entries;
            }
            page = peer.answer(newest.with("before", page.next().get())).value();
        }
    }

    private static List<BankEntry> entries(
            HistoryAnswer.Line line, BookingSummary booking, Club club, PeerOption peer) {
        String treasury = club.treasury().address();
        boolean isCredit = line.sent() > line.received();
        Purpose purpose = new Purpose(
                Purpose.Kind.valueOf(booking.kind().name()),
                booking.category().orElse(""),
                line.reference().orElse(""));
        Optional<Request> request = booking.request()
                .filter(any -> booking.mark().isEmpty() && line.sent() != line.received())
                .flatMap(id -> peer.query(client -> client.find(PeerRoutes.REQUEST.at(id.hex()))))
                .map(Club::terms);
        boolean isOrder =
                request.filter(terms -> terms.schedule().isRecurring()).isPresent();
        String name = BankEntry.nameOf(booking.request().filter(any -> !isOrder).orElse(line.id()));
        // An earlier peer sends neither marks nor movements.
        Optional<Hash> mark = request.flatMap(BankEntry::markOf)
                .or(booking::mark)
                .or(() -> Optional.of(line.id())
                        .filter(any -> isCredit && line.movements().isEmpty()));
        List<MovementSummary> movements = line.movements()
                .orElseGet(() -> List.of(new MovementSummary(
                        "payment",
                        line.from(),
                        line.to().map(all -> all.get(0)),
                        isCredit ? line.sent() : line.received(),
                        line.reference())));
        List<BankEntry> entries = new ArrayList<>();
        for (MovementSummary each : movements) {
            (isCredit ? each.payee() : each.payer())
                    .filter(member -> !member.equals(treasury) && each.amount() > 0)
                    .ifPresent(member -> entries.add(
                            0,
                            new BankEntry(
                                    line.id(),
                                    entries.isEmpty() ? name : name + "." + (entries.size() + 1),
                                    line.time().orElseThrow(),
                                    LedgerArguments.parse(club.words().prefix(), member),
                                    isCredit ? each.amount() : -each.amount(),
                                    purpose,
                                    booking.corrects(),
                                    mark,
                                    Optional.empty())));
        }
        return entries;
    }
}
