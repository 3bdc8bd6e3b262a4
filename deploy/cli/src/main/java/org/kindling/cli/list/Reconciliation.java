package org.kindling.cli.list;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.RequestAnswer;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.club.BankDate;
import org.kindling.club.BankMatching;
import org.kindling.club.BankMatching.Finding;
import org.kindling.club.BankMatching.Match;
import org.kindling.club.BankMatching.Transfer;
import org.kindling.club.ChargePlan;
import org.kindling.club.ImportPlan;
import org.kindling.club.Plan;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/** The rows of a bank's file beside the ledger: what the preview says of each, and the reversal of returned ones. */
final class Reconciliation {
    private final Dispatch dispatch;
    private final Club club;
    private final Actor treasury;
    private final Map<Integer, Transfer> transfers = new LinkedHashMap<>();
    private final Map<Integer, String> questions = new HashMap<>();
    private List<BankMatching.Entry> entries = List.of();
    private Map<Integer, Match> matches = Map.of();

    Reconciliation(Dispatch dispatch, Club club, Actor treasury) {
        this.dispatch = dispatch;
        this.club = club;
        this.treasury = treasury;
    }

    void add(BankList.Entry entry, Assignments.Assignment assignment, boolean isAssigned, BankMatching.Choice choice) {
        BankRow.Transfer money = entry.bank().transfer().orElseThrow();
        int line = entry.row().line();
        transfers.put(
                line,
                new Transfer(
                        line,
                        money.date(),
                        money.units(),
                        money.isReturn(),
                        entry.traces(),
                        assignment.member(),
                        isAssigned,
                        choice));
        if (!assignment.question().isEmpty()) {
            questions.put(line, assignment.question());
        }
    }

    /** Compares the rows with the ledger as it is now. */
    void refresh() {
        new Charging(dispatch, club, treasury).awaitVotes();
        // A return may concern a deposit of any age.
        entries = transfers.values().stream()
                .map(row -> row.units() < 0 && (row.isReturn() || row.isAssigned()) ? LocalDate.EPOCH : row.date())
                .min(Comparator.naturalOrder())
                .map(first -> TreasuryEntries.since(first, club, dispatch.peer()))
                .orElse(List.of());
        boolean lacksMarks = club.network().forkOf().isPresent()
                || entries.stream()
                        .anyMatch(each -> each.purpose().kind() == Purpose.Kind.DEPOSIT
                                && each.bankDate().isPresent()
                                && each.mark().isEmpty());
        matches = BankMatching.of(
                List.copyOf(transfers.values()),
                entries,
                mark -> lacksMarks && club.isBooked(treasury.account(), mark),
                // The bank may be in any zone.
                club.network().forkOf().isPresent()
                        ? LocalDate.ofInstant(club.network().genesisTime(), ZoneOffset.ofHours(14))
                        : LocalDate.MIN);
    }

    boolean has(int line) {
        return transfers.containsKey(line);
    }

    boolean is(int line, Finding finding) {
        return Optional.ofNullable(matches.get(line))
                .filter(match -> match.finding() == finding)
                .isPresent();
    }

    /** Whether the row is left out although it may concern a member. */
    boolean isOpen(BookingRow row) {
        return row.state() == RowState.UNMATCHED
                && (!is(row.line(), Finding.NO_MEMBER) || questions.containsKey(row.line()));
    }

    boolean isLate(BookingRow row) {
        return Optional.ofNullable(transfers.get(row.line()))
                .filter(known -> !new BankDate(known.date()).isOpenAt(Instant.now()))
                .isPresent();
    }

    BookingRow explained(BookingRow row) {
        Match match = matches.get(row.line());
        Transfer transfer = transfers.get(row.line());
        if (match == null || transfer == null) {
            return row;
        }
        Optional<Address> holder = holder(transfer, match);
        String name = holder.map(club::text).map(club::name).orElse("");
        String assign = "--assign " + ShellWord.of(row.line() + "=" + name);
        String id = match.entry().map(entry -> entry.id().hex()).orElse("");
        String booking = booking(match, name);
        String amount = club.text(match.units());
        return switch (match.finding()) {
            case NEW -> row.to(holder.orElseThrow(), transfer.isAssigned() ? "assigned" : "");
            case MARKED -> known(row, transfer, match);
            case TO_REBOOK ->
                marked(row, match, BankMatching.rebookedReference(transfer.date()))
                        .to(transfer.member().orElseThrow(), name + " has paid it back");
            case WITH_OTHER_MEMBER ->
                BookingRow.without(
                        row.line(),
                        RowState.UNMATCHED,
                        row.subject(),
                        name + " got it; repeat the command after: kindling "
                                + (canReverse() ? "treasury reverse" : "wallet pay-back") + " WALLET " + id);
            case SAME ->
                isBegun(match)
                        ? row.as(RowState.BEGUN, "it is " + booking + "; 'kindling request pay' agrees to that")
                        : row.as(
                                transfer.units() > 0 ? RowState.BOOKED_BEFORE : RowState.SKIPPED,
                                (transfer.units() > 0 ? "" : "outgoing; ") + "it is " + booking);
            case MAYBE_SAME ->
                transfer.member()
                        .map(member -> row.to(member, ""))
                        .orElse(row)
                        .as(RowState.UNMATCHED, question(row.line(), match, booking));
            case NO_MEMBER ->
                transfer.units() < 0 && !questions.containsKey(row.line())
                        ? row
                        : row.as(RowState.UNMATCHED, questions.getOrDefault(row.line(), "it names no member"));
            case TO_REVERSE -> returned(row, transfer, match, booking);
            case MAYBE_RETURN ->
                row.as(
                        RowState.UNMATCHED,
                        "does it return " + amount + ", " + booking + "? If so, add " + assign
                                + "; if another member got that debit, name that member there");
            case RETURN_WITHOUT_DEPOSIT ->
                row.as(
                        RowState.UNMATCHED,
                        "a return, but " + name
                                + " has no earlier deposit left that it fits; import that, or --assign"
                                + " the line to the member who got it");
            case UNCLEAR_RETURN -> unclear(row, transfer, match, name);
            case REFUND -> refund(row, transfer, match, name);
        };
    }

    private static String question(int line, Match match, String booking) {
        return match.entry()
                        .map(entry -> "is it " + (match.units() < entry.units() ? "a part of " : "") + booking
                                + (entry.bankDate().isPresent() ? ", from another file" : ", booked by hand")
                                + "? If so")
                        .orElse("was it booked before the fork? If by an import, add --imported " + line
                                + "; if by hand")
                + ", add --same " + line + "; if not, --new " + line;
    }

    private BookingRow unclear(BookingRow row, Transfer transfer, Match match, String name) {
        return row.as(
                RowState.UNMATCHED,
                "which deposit of " + name + " does it return? Add --same " + row.line() + " after "
                        + (canReverse()
                                ? "'kindling treasury reverse WALLET ID MEMBER' for each member who got a part, or after "
                                : "")
                        + "the member has run, less any fee: "
                        + payment(match, "correction", new BankDate(transfer.date()).returnReference()));
    }

    private BookingRow known(BookingRow row, Transfer transfer, Match match) {
        BookingRow marked = marked(row, match, new BankDate(transfer.date()).transferReference());
        // Before a fork, any member may have got it.
        boolean isUnknown = match.entry().isEmpty()
                && club.network().forkOf().isPresent()
                && club.isBooked(treasury.account(), match.mark());
        return holder(transfer, match)
                .filter(any -> !isUnknown)
                .map(member -> marked.to(member, ""))
                .orElse(marked);
    }

    private BookingRow returned(BookingRow row, Transfer transfer, Match match, String booking) {
        return canReverse()
                        && reversal(transfer, match)
                                .flatMap(Plan::refusal)
                                .filter(reason -> reason != ChargePlan.Reason.ALREADY_RETURNED || !isBegun(match))
                                .isEmpty()
                ? row.as(RowState.TO_REVERSE, "returns " + club.text(match.units()) + ": " + booking)
                : row.as(
                        RowState.UNMATCHED,
                        "returns " + booking + ", which the treasury cannot reverse; the member runs: "
                                + payment(match, "correction", new BankDate(transfer.date()).returnReference()));
    }

    private static boolean isBegun(Match match) {
        return match.entry().flatMap(BankMatching.Entry::begun).isPresent();
    }

    private static Optional<Address> holder(Transfer transfer, Match match) {
        return match.entry().map(BankMatching.Entry::member).or(transfer::member);
    }

    private static String booking(Match match, String name) {
        return match.entry()
                .map(entry -> (isBegun(match) ? "the begun " : "the ")
                        + Slug.of(entry.purpose().kind()) + " " + entry.id().shortHex() + " of " + name + " on "
                        + entry.day())
                .orElse(
                        match.finding() == Finding.SAME
                                ? "a booking from before the fork"
                                : "a deposit of " + name + " that is yet to be booked");
    }

    private BookingRow refund(BookingRow row, Transfer transfer, Match match, String name) {
        return row.as(
                RowState.SKIPPED,
                "outgoing to " + name + "; if it pays out a balance, the member runs: "
                        + payment(match, "withdrawal", new BankDate(transfer.date()).transferReference()));
    }

    private String payment(Match match, String kind, String reference) {
        return "kindling wallet send WALLET --to treasury="
                + club.words().unit().number(match.units()) + " --kind " + kind + " --reference "
                + ShellWord.of(reference);
    }

    private static BookingRow marked(BookingRow row, Match match, String reference) {
        return new BookingRow(
                row.line(),
                row.state(),
                row.subject(),
                row.note(),
                row.item()
                        .map(item -> new ImportPlan.Row(
                                match.mark(),
                                item.amount(),
                                new Purpose(Purpose.Kind.DEPOSIT, item.purpose().category(), reference),
                                item.to())));
    }

    private boolean canReverse() {
        return Feature.REVERSALS.isIn(club.network().versionOfRules());
    }

    /** Empty while the deposit is not booked. */
    private Optional<Plan<ChargePlan.Reason>> reversal(Transfer transfer, Match match) {
        return match.entry()
                .map(deposit -> club.firstKey(club.text(deposit.member()))
                        .map(member -> ChargePlan.reversal(
                                club,
                                club.charges(member, Optional.of(depositId(deposit))),
                                new ChargePlan.Reversal(
                                        depositId(deposit),
                                        Optional.of(Amount.of(match.units())),
                                        deposit.purpose().category(),
                                        new BankDate(transfer.date()).returnReference())))
                        .orElse(Plan.against(ChargePlan.Reason.NOT_REVERSIBLE)));
    }

    private static Hash depositId(BankMatching.Entry entry) {
        return entry.begun().flatMap(Request::corrects).orElse(entry.id());
    }

    /** Takes back the returned deposits, and tells what has become of their rows. */
    List<BookingRow> reverse(List<BookingRow> rows) {
        List<BookingRow> returns =
                rows.stream().filter(row -> row.state() == RowState.TO_REVERSE).toList();
        if (returns.isEmpty()) {
            return rows;
        }
        settle();
        Charging charging = new Charging(dispatch, club, treasury);
        for (BookingRow row : returns) {
            Match match = Objects.requireNonNull(matches.get(row.line()));
            if (match.finding() == Finding.TO_REVERSE) {
                reversal(Objects.requireNonNull(transfers.get(row.line())), match).stream()
                        .flatMap(plan -> plan.payloads(Payload.Cosign.class).stream())
                        .map(vote -> match.entry()
                                .flatMap(BankMatching.Entry::begun)
                                .orElseGet(() ->
                                        BankMatching.forRow(vote.requests().get(0), match.mark(), club::progress)))
                        .forEach(charging::vote);
                charging.awaitVotes();
            }
        }
        settle();
        return rows.stream()
                .map(row -> row.state() != RowState.TO_REVERSE
                        ? row
                        : row.as(
                                is(row.line(), Finding.SAME)
                                                && !isBegun(Objects.requireNonNull(matches.get(row.line())))
                                        ? RowState.REVERSED
                                        : treasury.isShared() ? RowState.BEGUN : RowState.UNMATCHED,
                                row.note()))
                .toList();
    }

    /** As {@link #refresh}, once the validators have collected the deposits and reversals that are agreed. */
    void settle() {
        refresh();
        WaitOption.untilNothingMissing(
                "the validators",
                dispatch.waiting().timeout(),
                () -> club.requests(Address.of(treasury.account()), /* isOnlyAlive= */ true).stream()
                        .filter(request -> request.state() == RequestAnswer.State.ACTIVE
                                && request.months() == 0
                                && Mandates.permits(club.state(), Club.terms(request)))
                        .filter(request -> request.kind() == BookingKind.DEPOSIT
                                || Charge.reversedKind(Club.terms(request)).isPresent())
                        .findFirst()
                        .map(request -> "request " + Dispatch.shortId(request.id())
                                + " is not collected yet; repeat the command"));
        refresh();
    }

    /** What the ledger has of each line. */
    Map<Integer, BankJournal.Booked> booked() {
        Map<Hash, BankMatching.Entry> marked = new HashMap<>();
        entries.stream()
                .filter(entry -> entry.begun().isEmpty())
                .forEach(entry -> entry.mark().ifPresent(mark -> marked.put(mark, entry)));
        Map<Integer, BankJournal.Booked> booked = new HashMap<>();
        Set<BankMatching.Entry> counted = new HashSet<>();
        matches.forEach((line, match) -> {
            Transfer transfer = Objects.requireNonNull(transfers.get(line));
            // Of a row that was booked for a second member, the first booking has the bank's date.
            Optional<BankMatching.Entry> first = transfer.marks().stream()
                    .filter(marked::containsKey)
                    .findFirst()
                    .map(marked::get)
                    .or(match::entry);
            boolean isBooked = switch (match.finding()) {
                case MARKED -> first.isPresent() || club.isBooked(treasury.account(), match.mark());
                case SAME, WITH_OTHER_MEMBER, TO_REBOOK -> true;
                case MAYBE_SAME ->
                    first.filter(entry -> !counted.contains(entry))
                            .flatMap(BankMatching.Entry::bankDate)
                            .filter(date -> transfer.traces().days().contains(date.day()))
                            .isPresent();
                case NEW, NO_MEMBER, TO_REVERSE, MAYBE_RETURN, RETURN_WITHOUT_DEPOSIT, UNCLEAR_RETURN, REFUND -> false;
            };
            if (isBooked && !isBegun(match)) {
                first.ifPresent(counted::add);
                booked.put(
                        line,
                        new BankJournal.Booked(
                                Long.signum(transfer.units()) * match.units(),
                                first.map(entry -> entry.bankDate()
                                                .filter(date -> date.isOpenAt(entry.time()))
                                                .isPresent())
                                        .orElse(match.finding() == Finding.MARKED
                                                || transfer.choice() == BankMatching.Choice.IMPORTED)));
            }
        });
        return booked;
    }
}
