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
import org.kindling.client.HistoryQuery;
import org.kindling.client.PeerClient;
import org.kindling.club.BankMatching;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Purpose;

/** Reads the bookings that the rows of a bank may stand for. */
final class TreasuryEntries {
    private static final Duration INDEX_TIMEOUT = Duration.ofMinutes(2);
    private static final Set<BookingKind> KINDS =
            Set.of(BookingKind.DEPOSIT, BookingKind.CORRECTION, BookingKind.WITHDRAWAL);

    private TreasuryEntries() {}

    /** Those that can concern rows from this day on, oldest first, and then those that are begun. */
    static List<BankMatching.Entry> since(LocalDate first, Club club, PeerOption peer) {
        // Read first, so that a request is seen here or, once it is collected, in the history.
        Map<Hash, BankMatching.Entry> begun = new LinkedHashMap<>();
        for (RequestAnswer request : club.requests(Address.of(club.treasury().key()), /* isOnlyAlive= */ true)) {
            String side = request.kind() == BookingKind.DEPOSIT ? request.payer() : request.payee();
            if (KINDS.contains(request.kind())
                    && side.equals(club.treasury().address())
                    && request.months() == 0
                    && (!request.waits()
                            || request.cosigned().isPresent()
                            || request.kind() == BookingKind.CORRECTION
                            || Club.terms(request).once().isPresent())) {
                begun.put(request.id(), BankMatching.Entry.of(Club.terms(request), request.made()));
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
        List<BankMatching.Entry> entries = new ArrayList<>();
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

    private static Optional<Hash> mark(BookingSummary booking, PeerOption peer) {
        return booking.request()
                .filter(any -> booking.corrects().isPresent())
                .flatMap(id -> peer.query(client -> client.find(PeerRoutes.REQUEST.at(id.hex()))))
                .map(Club::terms)
                .flatMap(BankMatching::markOf)
                .or(booking::mark);
    }

    private static List<BankMatching.Entry> entries(
            HistoryAnswer.Line line, BookingSummary booking, Club club, PeerOption peer) {
        String treasury = club.treasury().address();
        boolean isDeposit = booking.kind() == BookingKind.DEPOSIT;
        Purpose purpose = new Purpose(
                Purpose.Kind.valueOf(booking.kind().name()),
                booking.category().orElse(""),
                line.reference().orElse(""));
        // An earlier peer sends no movements.
        List<MovementSummary> movements = line.movements()
                .orElseGet(() -> List.of(new MovementSummary(
                        "payment",
                        line.from(),
                        line.to().filter(all -> all.size() == 1).map(all -> all.get(0)),
                        isDeposit ? line.sent() : line.received(),
                        line.reference())));
        List<BankMatching.Entry> entries = new ArrayList<>();
        for (MovementSummary each : movements) {
            (isDeposit ? each.payee() : each.payer())
                    .filter(member -> !member.equals(treasury) && each.amount() > 0)
                    .ifPresent(member -> entries.add(new BankMatching.Entry(
                            line.id(),
                            entries.size(),
                            line.time().orElseThrow(),
                            LedgerArguments.parse(club.words().prefix(), member),
                            each.amount(),
                            purpose,
                            booking.corrects(),
                            mark(booking, peer),
                            Optional.empty())));
        }
        return entries;
    }
}
