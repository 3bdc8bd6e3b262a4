package org.kindling.cli.list;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.RequestAnswer;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.club.Acts;
import org.kindling.club.BankAnswer;
import org.kindling.club.BankBalance;
import org.kindling.club.BankDate;
import org.kindling.club.BankEntry;
import org.kindling.club.BankMatching;
import org.kindling.club.BankMatching.Finding;
import org.kindling.club.BankMatching.Match;
import org.kindling.club.BankMatching.Reply;
import org.kindling.club.BankMatching.Share;
import org.kindling.club.BankMatching.Transfer;
import org.kindling.club.ChargePlan;
import org.kindling.club.ImportPlan;
import org.kindling.club.Plan;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.protocol.Printable;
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
    /** Banks date a transfer ahead over weekends and holidays. */
    private static final int DAYS_AHEAD_MAX = 7;

    private final Dispatch dispatch;
    private final Club club;
    private final Actor treasury;
    private final Map<Integer, Transfer> transfers = new LinkedHashMap<>();
    private final Map<Integer, String> questions = new HashMap<>();
    private final Map<Integer, Address> byWords = new HashMap<>();
    private final Map<Hash, Integer> misreadLines = new HashMap<>();
    private final Map<Integer, BankEntry> misread = new HashMap<>();
    private final Map<Integer, Transfer> failed = new HashMap<>();
    private final Map<Integer, Integer> payoutOfCredit = new HashMap<>();
    private final Map<Integer, Integer> creditOfPayout = new HashMap<>();
    private final Map<Integer, String> debitKinds = new HashMap<>();
    /** The addresses of the members that a debit without a sure one may name. */
    private final Map<Integer, List<String>> payees = new HashMap<>();
    /** What to do about each row that concerns a member, and that no answer settles. */
    private final Map<Integer, String> byHand = new HashMap<>();

    private final TreasuryTurn turn;
    private final BankMatching.Wish wish;
    private Map<Integer, List<BankAnswer>> payoutNotes = Map.of();
    private List<BankEntry> entries = List.of();
    private Map<Hash, List<BankEntry>> corrections = Map.of();
    private BankMatching.Result result =
            new BankMatching.Result(Map.of(), List.of(), List.of(), List.of(), BankBalance.empty());

    Reconciliation(Dispatch dispatch, Club club, Actor treasury, TreasuryTurn turn, BankMatching.Wish wish) {
        this.dispatch = dispatch;
        this.club = club;
        this.treasury = treasury;
        this.turn = turn;
        this.wish = wish;
    }

    void add(BankFile file, List<BankList.Entry> all, Assignments members, AnswerOptions answers) {
        members.noteDoubts(file, BankAnswer.in(notes(/* isOnlyAlive= */ false)), wish.isStrict());
        payoutNotes = wish.isStrict() ? members.payoutNotes() : Map.of();
        Map<String, BankList.Entry> byLine = new LinkedHashMap<>();
        all.stream()
                .filter(entry -> !entry.marks().isEmpty())
                .forEach(entry -> byLine.put(Integer.toString(entry.row().line()), entry));
        Map<String, Reply> replies = answers.byLine(byLine.keySet());
        byLine.forEach((text, entry) -> {
            BankRow.Transfer money = entry.bank().transfer().orElseThrow();
            int line = entry.row().line();
            Assignments.Assignment assignment = members.of(entry.bank());
            BankMatching.Party party = members.party(entry.bank(), assignment);
            // To a34d8bc, a line that is assigned to the member that it names is a second transfer.
            boolean isSecond = !wish.isStrict()
                    && money.units() > 0
                    && party.isAssigned()
                    && party.member().equals(party.named());
            Reply reply =
                    replies.getOrDefault(text, isSecond ? new Reply(BankAnswer.Choice.SECOND, List.of()) : Reply.NONE);
            transfers.put(
                    line,
                    new Transfer(line, money.date(), money.units(), money.isReturn(), entry.traces(), party, reply));
            if (money.units() > 0 && !party.isAssigned() && members.has(entry.bank())) {
                party.member().ifPresent(member -> byWords.put(line, member));
            }
            if (!assignment.question().isEmpty()) {
                questions.put(line, assignment.question());
            }
            if (money.units() < 0 && party.member().isEmpty()) {
                payees.put(line, members.candidates(entry.bank()).toList());
            }
            members.payoutOf(entry.bank()).ifPresent(payout -> {
                payoutOfCredit.put(line, payout);
                creditOfPayout.put(payout, line);
            });
            entry.bank()
                    .texts()
                    .unknownKind()
                    .filter(any -> money.units() < 0)
                    .ifPresent(kind -> debitKinds.put(line, kind));
        });
        for (BankList.Entry entry : all) {
            BankRow row = entry.bank();
            if (wish.isStrict() && row.standing() == BankRow.Standing.FOREIGN && members.concernsMember(row)) {
                byHand.put(
                        row.line(),
                        "if it is a member's money, --assign the row of its exchange, or book its worth by hand; then");
            }
        }
        all.forEach(entry -> entry.misread()
                .forEach(mark -> misreadLines.put(mark, entry.row().line())));
        all.forEach(entry -> entry.marks().forEach(misreadLines::remove));
        all.forEach(entry -> entry.bank().failed().stream().findFirst().ifPresent(credit -> addFailed(entry, credit)));
    }

    private void addFailed(BankList.Entry entry, BankRow.Transfer credit) {
        int line = entry.row().line();
        List<Hash> marks =
                entry.misread().stream().filter(misreadLines::containsKey).toList();
        BankMatching.Party none = new BankMatching.Party(Optional.empty(), Optional.empty(), /* isAssigned= */ false);
        Reply ignored = new Reply(BankAnswer.Choice.IGNORED, List.of());
        failed.put(
                line,
                new Transfer(
                        line,
                        credit.date(),
                        credit.units(),
                        /* isReturn= */ false,
                        entry.traces(credit, marks),
                        none,
                        ignored));
    }

    /** A failed row whose deposit was taken back counts as an ignored one, so that the journal offsets that. */
    private void matchFailed(boolean lacksMarks) {
        Set<Hash> known = entries.stream()
                .filter(each -> each.begun().isEmpty())
                .flatMap(each -> each.mark().stream())
                .collect(Collectors.toSet());
        failed.forEach((line, row) -> {
            List<Hash> marks = row.traces().marks();
            if (marks.stream().anyMatch(known::contains)) {
                if (!misread.containsKey(line)) {
                    transfers.put(line, row);
                }
            } else if (lacksMarks && marks.stream().anyMatch(mark -> club.isBooked(treasury.account(), mark))) {
                byHand.put(
                        line,
                        "an earlier import has booked it; "
                                + (isFork()
                                        ? "take that back by hand; then"
                                        : "update the peer, and repeat the command, or"));
            }
        });
    }

    /** Compares the rows with the ledger as it is now. */
    void refresh() {
        turn.begin();
        List<BankAnswer> stored = BankAnswer.in(notes(/* isOnlyAlive= */ false));
        // A reconciled row, a return or an answer may concern a deposit of any age.
        boolean readsAll = wish.isStrict() || !stored.isEmpty();
        Stream<LocalDate> days = transfers.values().stream()
                .map(row -> readsAll || row.units() < 0 && row.member().isPresent() ? LocalDate.EPOCH : row.date());
        entries = Stream.concat(days, failed.values().stream().map(row -> readsAll ? LocalDate.EPOCH : row.date()))
                .min(Comparator.naturalOrder())
                .map(first -> TreasuryEntries.since(first, club, dispatch.peer()))
                .orElse(List.of());
        corrections = entries.stream()
                .filter(each -> each.corrects().isPresent())
                .collect(Collectors.groupingBy(each -> each.corrects().orElseThrow()));
        misread.clear();
        entries.stream()
                .filter(each -> each.begun().isEmpty() && each.units() > takenBack(each))
                .forEach(each -> each.mark().map(misreadLines::get).ifPresent(line -> misread.put(line, each)));
        boolean lacksMarks =
                isFork() || entries.stream().anyMatch(each -> each.mark().equals(Optional.of(each.id())));
        matchFailed(lacksMarks);
        BankMatching.Ledger ledger = new BankMatching.Ledger(
                entries, stored, mark -> lacksMarks && club.isBooked(treasury.account(), mark), forkDay());
        try {
            result = BankMatching.of(List.copyOf(transfers.values()), ledger, wish);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, e.getMessage() + "; nothing was changed", e);
        }
        Payouts.refunded(payees, transfers, entries, club::text)
                .forEach((line, member) -> questions.putIfAbsent(
                        line,
                        "does it return a deposit of " + club.name(member) + "? If so, add --assign "
                                + ShellWord.of(line + "=" + club.name(member)) + "; if not, --ignore " + line));
        // The deposit of a failed row may stand for its retry.
        result.matches().values().stream()
                .filter(match -> match.finding() == Finding.SAME && !misread.isEmpty())
                .flatMap(match -> match.shares().stream())
                .forEach(share -> misread.values().remove(share.entry()));
    }

    /** The bank may be in any zone. */
    private LocalDate forkDay() {
        return isFork() ? LocalDate.ofInstant(club.network().genesisTime(), ZoneOffset.ofHours(14)) : LocalDate.MIN;
    }

    /** Refuses a journal for days whose corrections and offsets only the old network knows. */
    void requireDaysSinceFork() {
        if (inherited().findAny().isPresent()
                || transfers.values().stream().anyMatch(row -> !row.date().isAfter(forkDay()))) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the file has rows from before the fork, whose corrections this network cannot see; keep the journals that you wrote before it, and export only later days, or leave out --journal; if the old network's statement shows that no imported booking of the file's days was corrected by hand, add --offset none; nothing was changed");
        }
    }

    private boolean isFork() {
        return club.network().forkOf().isPresent();
    }

    /** Oldest first. */
    private List<Request> notes(boolean isOnlyAlive) {
        List<Request> notes = new ArrayList<>();
        club.requests(Address.of(BankAnswer.PAYER), isOnlyAlive).forEach(each -> notes.add(Club.terms(each)));
        notes.removeIf(note -> !note.payee().equals(Address.of(treasury.account())));
        Collections.reverse(notes);
        return notes;
    }

    /** Writes the new answers, and withdraws all their requests that are open; empty if there are none. */
    Optional<Runnable> storing(boolean writesJournal) {
        List<Request> written = notes(/* isOnlyAlive= */ false);
        List<BankAnswer> stored = BankAnswer.in(written);
        int number = stored.size();
        List<Payload.Ask> asks = new ArrayList<>();
        List<BankAnswer> answers = new ArrayList<>(result.answers());
        // A successful retry would inherit the mark of a failed row, and with it the answer.
        answers.removeIf(answer -> failed.containsKey(misreadLines.getOrDefault(answer.subject(), 0)));
        answers.addAll(writesJournal ? balance().claims() : List.of());
        payoutNotes.entrySet().stream()
                .filter(row -> !is(row.getKey(), Finding.SAME) && !is(row.getKey(), Finding.TO_REVERSE))
                .flatMap(row -> row.getValue().stream())
                .distinct()
                .filter(note -> !stored.contains(note))
                .forEach(answers::add);
        for (BankAnswer answer : answers) {
            // An interrupted answer gets its serial again, and only its missing pieces are sent.
            Hash place =
                    new Marks().next(club.network().id().toString(), Integer.toString(number++), answer.toString());
            asks.addAll(answer.asks(Acts.serial(place)));
        }
        asks.removeIf(ask -> written.containsAll(ask.requests(Address.of(treasury.account()))));
        List<Request> open = notes(/* isOnlyAlive= */ true);
        asks.forEach(ask -> open.addAll(ask.requests(Address.of(treasury.account()))));
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(() -> {
                    turn.sendAll(asks);
                    List<Hash> ids = turn.sendAll(open.stream()
                            .map(note -> new Payload.Answer(note, Payload.Answer.Action.WITHDRAW))
                            .toList());
                    ids.forEach(id -> dispatch.waiting().until(id, dispatch.peer(), dispatch.printer()));
                    dispatch.printer().message("the ledger has stored the notes for later imports");
                });
    }

    /** A booking by hand in the output of {@code --json}; the amount is negative if the member has paid. */
    record Unexplained(String id, String member, long amount, String note) {}

    List<Unexplained> unexplained() {
        return result.unexplained().stream()
                .map(share -> new Unexplained(
                        share.entry().name(),
                        club.text(share.entry().member()),
                        Long.signum(share.entry().units()) * share.units(),
                        words(share) + "; explain it with --same, --not-here or --not-bank"))
                .toList();
    }

    /** What follows the preview about unexplained bookings. */
    List<String> questions(List<BookingRow> rows) {
        List<String> lines = new ArrayList<>();
        result.unexplained()
                .forEach(share -> lines.add("booked by hand, and not explained: " + words(share) + ", "
                        + PurposeOption.words(share.entry().purpose())));
        if (!lines.isEmpty()) {
            lines.add(
                    "for each of these add --same LINE=ID if it is a row (ID+ID for several), --not-here ID if it is a transfer of another file, or --not-bank ID if it is cash or a corrected mistake; the last two also take 'all', --not-bank once for a file with unbooked rows. Reverse one that repeats a booked row");
        }
        Set<String> strays =
                inherited().flatMap(match -> match.names().stream()).collect(Collectors.toSet());
        entries.stream()
                .filter(entry -> strays.contains(entry.name()))
                .forEach(entry -> lines.add(words(new Share(entry, -entry.units(), /* isInBank= */ false))
                        + " may take back a deposit from before the fork; if a member should have that money, run 'kindling treasury deposit'; if none should, move it out of assets:cash in a journal of your own; then, or if it corrects something else, add --not-bank "
                        + entry.name()
                        + ", and likewise that deposit; if the bank took it back, import that row, or use --not-here"));
        result.notBank().forEach(share -> lines.add("to store as no row of the bank: " + words(share)));
        List<BookingRow> held = rows.stream()
                .filter(row -> row.state() == RowState.UNMATCHED)
                .filter(row -> is(row.line(), Finding.MAYBE_SAME) || is(row.line(), Finding.WAITS))
                .toList();
        if (!held.isEmpty()) {
            lines.add("perhaps booked before" + (isFork() ? " the fork, or since: " : ": ") + BookingRow.lines(held)
                    + "; the options take lists"
                    + (isFork()
                            ? "; for one from before the fork, add --imported LINE, or --same LINE=fork if by hand"
                            : ""));
        }
        return lines;
    }

    boolean is(int line, Finding finding) {
        return Optional.ofNullable(result.matches().get(line))
                .filter(match -> match.finding() == finding)
                .isPresent();
    }

    /** Whether the row is left out although it may concern a member. */
    boolean isOpen(BookingRow row) {
        return row.state() == RowState.UNMATCHED
                && (!is(row.line(), Finding.NO_MEMBER) || questions.containsKey(row.line()) || isMisread(row.line()));
    }

    /** A return may have the texts of its deposit, and then the mark too. */
    private boolean isMisread(int line) {
        Transfer row = transfers.get(line);
        return misread.containsKey(line)
                && (row == null || !row.isReturn() && !row.party().isAssigned())
                && !is(line, Finding.IGNORED)
                && !is(line, Finding.SAME);
    }

    /** A new row that the plan skips was declined, which leaves its money without a member. */
    BookingRow unlessDeclined(BookingRow row) {
        return wish.isStrict()
                        && row.state() == RowState.SKIPPED
                        && is(row.line(), Finding.NEW)
                        && !row.note().equals(ListOption.SKIPPED)
                ? row.as(
                        RowState.UNMATCHED,
                        row.note()
                                + "; to begin it again, --assign it to another member, or give another --category; if it is no deposit, --ignore "
                                + row.line())
                : row;
    }

    boolean isLate(BookingRow row) {
        return Optional.ofNullable(transfers.get(row.line()))
                .filter(known -> !new BankDate(known.date()).isOpenAt(Instant.now()))
                .isPresent();
    }

    private BookingRow misbooked(BookingRow row) {
        BankEntry entry = Objects.requireNonNull(misread.get(row.line()));
        boolean hasFailed = failed.containsKey(row.line());
        return reopened(
                row,
                (hasFailed ? "an earlier import may have" : "release 0.4 has")
                        + " booked this row, which brought no money, as "
                        + words(new Share(entry, entry.units(), /* isInBank= */ true)) + "; "
                        + (hasFailed ? "if that is a successful retry, --skip " + row.line() + "; otherwise " : "")
                        + (hasFailed && canReverse()
                                ? "run: kindling treasury reverse WALLET "
                                        + entry.id().hex()
                                        + ", and then add --not-bank with the id of that; if it is refused, "
                                : "")
                        + payBack(entry) + "; if it was taken back in another way, also "
                        + (transfers.containsKey(row.line()) ? "--ignore " : "--skip ") + row.line());
    }

    BookingRow explained(BookingRow row) {
        if (isMisread(row.line())) {
            return misbooked(row);
        }
        Match match = result.matches().get(row.line());
        Transfer transfer = transfers.get(row.line());
        if (byHand.containsKey(row.line())) {
            return reopened(row, row.note() + "; " + byHand.get(row.line()) + " --skip " + row.line());
        }
        if (match == null || transfer == null || failed.containsKey(row.line()) && is(row.line(), Finding.IGNORED)) {
            return row;
        }
        int payout = payoutOfCredit.getOrDefault(row.line(), 0);
        if (match.finding() == Finding.IGNORED && is(payout, Finding.SAME)) {
            return reopened(
                    row,
                    "it may give back line " + payout + ", which was taken from its member; if so, add --new "
                            + row.line() + " --assign " + row.line() + "=MEMBER; if not, --skip " + row.line());
        }
        int credit = creditOfPayout.getOrDefault(row.line(), 0);
        if (match.finding() == Finding.REFUND && is(credit, Finding.IGNORED) && !debitKinds.containsKey(row.line())) {
            return row.as(RowState.SKIPPED, "outgoing; it needs no booking if line " + credit + " gives it back");
        }
        Optional<BankEntry> cameBack = match.entry()
                .filter(entry -> match.finding() == Finding.MARKED && !match.isBegun() && takenBack(entry) == 0)
                .filter(any -> wish.isStrict()
                        && transfer.isReturn()
                        && transfer.member().isEmpty());
        if (cameBack.isPresent()) {
            String holder = name(cameBack.get().member());
            return reopened(
                    row,
                    holder + " got it, but it may be money that has come back; if it is a deposit, add --assign "
                            + ShellWord.of(row.line() + "=" + holder) + "; if not, " + payBack(cameBack.get())
                            + ", and --ignore " + row.line());
        }
        if (match.finding() == Finding.NEW
                && transfer.date().isAfter(LocalDate.now(ZoneOffset.UTC).plusDays(DAYS_AHEAD_MAX))) {
            return reopened(
                    row,
                    "its date, " + transfer.date()
                            + ", is in the future; import it once the bank has booked it, or correct --date-order");
        }
        return match.isInherited() && !match.names().isEmpty()
                ? reopened(row, "booked before the fork, and perhaps taken back by " + String.join(",", match.names()))
                : withKind(explained(row, transfer, match), match);
    }

    /** A provider's debit that is no payment is a refund, also of a part, or a hold. */
    private BookingRow withKind(BookingRow row, Match match) {
        String kind = debitKinds.get(row.line());
        if (kind == null || match.finding() != Finding.REFUND && row.state() != RowState.UNMATCHED) {
            return row;
        }
        return row.as(
                RowState.UNMATCHED,
                (kind.isEmpty() ? "" : Printable.of(kind, 60) + ": ")
                        + "if it is a hold, or leaves the member's balance as it is, --ignore " + row.line()
                        + "; otherwise: " + row.note());
    }

    private BookingRow explained(BookingRow row, Transfer transfer, Match match) {
        Optional<Address> holder = holder(transfer, match);
        String name = holder.map(this::name).orElse("");
        String assign = "--assign " + ShellWord.of(row.line() + "=" + name);
        String booking = booking(match, name);
        Address meant = byWords.get(row.line());
        List<Address> holders = held(match).map(share -> share.entry().member()).toList();
        if (meant != null && !holders.isEmpty() && !holders.contains(meant)) {
            String note = surplus(transfer, match, name) + "; add --assign "
                    + ShellWord.of(row.line() + "=" + name(meant)) + " then; or leave it there with " + assign;
            return wish.isStrict()
                    ? reopened(row, note)
                    : known(row, transfer, match).as(RowState.BOOKED_BEFORE, note);
        }
        if (match.isInherited()
                && isFork()
                && (meant != null || transfer.party().isAssigned())) {
            return (match.finding() == Finding.MARKED ? known(row, transfer, match) : row)
                    .as(RowState.BOOKED_BEFORE, "--assign does not move a booking from before the fork");
        }
        return switch (match.finding()) {
            case NEW -> row.to(holder.orElseThrow(), transfer.party().isAssigned() ? "assigned" : "");
            case MARKED -> bookedBefore(known(row, transfer, match), transfer, match);
            case TO_REBOOK ->
                marked(row, match, BankEntry.REBOOKED + new BankDate(transfer.date()).transferReference())
                        .to(transfer.member().orElseThrow(), name + " has paid it back");
            case WITH_OTHER_MEMBER -> reopened(row, surplus(transfer, match, name));
            case IGNORED -> row.as(RowState.SKIPPED, "it concerns no member; --new " + row.line() + " ends that");
            case TAKEN_BACK, PAID_BACK -> reopened(row, missing(transfer, match, booking));
            case SAME, IMPORTED ->
                match.isBegun()
                        ? row.as(RowState.BEGUN, "it is " + booking + "; 'kindling request pay' agrees to that")
                        : row.as(
                                transfer.units() > 0 ? RowState.BOOKED_BEFORE : RowState.SKIPPED,
                                (transfer.units() > 0 ? "" : "outgoing; ") + "it is " + booking);
            case CONTESTED, REPLACED -> reopened(row, question(transfer, match, booking));
            case MAYBE_SAME, WAITS ->
                transfer.member()
                        .map(member -> row.to(member, ""))
                        .orElse(row)
                        .as(RowState.UNMATCHED, question(transfer, match, booking));
            case NO_MEMBER ->
                transfer.units() < 0 && !questions.containsKey(row.line())
                        ? withPayee(row)
                        : row.as(RowState.UNMATCHED, questions.getOrDefault(row.line(), "it names no member"));
            case TO_REVERSE -> returned(row, transfer, match, booking);
            case MAYBE_RETURN ->
                row.as(
                        RowState.UNMATCHED,
                        "does it return " + club.text(match.units()) + ", " + booking + "? If so, add " + assign
                                + "; if another member got that debit, name that member there");
            case RETURN_WITHOUT_DEPOSIT -> withoutDeposit(row, transfer, name);
            case UNCLEAR_RETURN -> unclear(row, transfer, match, name);
            case REFUND -> refund(row, transfer, match, name);
        };
    }

    private BookingRow withPayee(BookingRow row) {
        return payees.getOrDefault(row.line(), List.of()).stream()
                .filter(member -> !member.isEmpty())
                .findFirst()
                .map(club::name)
                .map(name -> row.as(
                        RowState.SKIPPED,
                        "outgoing; if it pays out money of " + name + ", add --assign "
                                + ShellWord.of(row.line() + "=" + name)))
                .orElse(row);
    }

    /** Rationale: {@code --new} cannot book it, because a repeated command would then book it twice. */
    private static BookingRow bookedBefore(BookingRow row, Transfer transfer, Match match) {
        return transfer.reply().choice() == BankAnswer.Choice.NEW && !match.isBegun()
                ? row.as(
                        RowState.BOOKED_BEFORE,
                        "if this is a second transfer, as to another account, change its text in the file")
                : row;
    }

    private String payBack(BankEntry entry) {
        return name(entry.member()) + " runs: kindling wallet pay-back WALLET "
                + entry.id().hex() + "; then add --not-bank " + entry.name() + ",ID with the id of that payment";
    }

    private static Stream<Share> held(Match match) {
        boolean isBooked = List.of(Finding.MARKED, Finding.SAME).contains(match.finding()) && !match.isBegun();
        return isBooked ? match.shares().stream() : Stream.empty();
    }

    /** Without its mark, by which the plan would call it booked. */
    private static BookingRow reopened(BookingRow row, String note) {
        return BookingRow.without(row.line(), RowState.UNMATCHED, row.subject(), note);
    }

    private String surplus(Transfer transfer, Match match, String name) {
        BankEntry entry = match.entry().orElseThrow();
        if (transfer.units() < 0) {
            return "an import took it from " + name
                    + "; if that was wrong, give it back with 'kindling treasury deposit', take it from the right member unless that is done, and add --same "
                    + transfer.line() + "=CORRECTION --not-bank DEPOSIT," + entry.name();
        }
        long units = Math.min(match.units(), entry.units() - takenBack(entry));
        if (units <= 0) {
            return name + " got it, and it is being reversed or was returned; complete that, or leave out --assign";
        }
        // A deposit is reversed only once, and paid back only as a whole.
        return units < entry.units()
                ? name + " holds " + club.text(units) + " of it; if that is wrong, "
                        + payment(entry.member(), units, "withdrawal", "Booked by mistake")
                        + "; then name the right bookings with --same, or --ignore the line, and add --not-bank "
                        + entry.name()
                : name + " got it; repeat the command after: kindling "
                        + (canReverse() ? "treasury reverse" : "wallet pay-back") + " WALLET "
                        + entry.id().hex();
    }

    private static String missing(Transfer transfer, Match match, String booking) {
        int line = transfer.line();
        String names = String.join(",", match.names());
        return "it is " + booking + ", so money is missing; "
                + (match.finding() == Finding.PAID_BACK
                        ? "answer only --same " + line + "=ID if it was booked again, --ignore " + line
                                + " if it is no deposit, or else --new " + line + " with --assign " + line + "=MEMBER"
                        : "once that is deposited for the right member or paid out in cash, add --not-bank " + names
                                + ", and likewise that deposit")
                + "; if the bank took it back, import that row, or add --not-here " + names;
    }

    private String question(Transfer transfer, Match match, String booking) {
        int line = transfer.line();
        String same = "add --same " + line + "=" + String.join("+", match.names());
        String otherwise = "; if not, --new " + line
                + (transfer.member().isEmpty() ? " with --assign, or for a stranger --ignore " + line : "");
        if (match.shares().isEmpty()) {
            return "was it booked before the fork? If by an import, add --imported " + line + "; if by hand, " + same
                    + BankMatching.FORK + otherwise;
        }
        boolean isByHand = result.unexplained().stream()
                .anyMatch(share -> match.names().contains(share.entry().name()));
        if (isByHand && match.finding() != Finding.MAYBE_SAME && match.finding() != Finding.REPLACED) {
            return "it waits until the bookings by hand are explained, such as "
                    + match.names().get(0);
        }
        return "is it " + booking + (isByHand ? ", booked by hand" : ", from another file or with other columns")
                + "? If so, "
                + (match.finding() == Finding.CONTESTED ? "end one of the two with 'kindling request decline'" : same)
                + (isByHand
                        ? "; if it is cash or a reversed mistake, --not-bank " + String.join(",", match.names())
                        : otherwise);
    }

    private BookingRow withoutDeposit(BookingRow row, Transfer transfer, String name) {
        return row.as(
                RowState.UNMATCHED,
                "it fits no booked deposit of " + name
                        + "; import that, or --assign the line to the member that got it; if it gives back a part of one, "
                        + payment(
                                transfer.member().orElseThrow(),
                                -transfer.units(),
                                "correction",
                                new BankDate(transfer.date()).returnReference())
                        + "; then add --same " + row.line() + "=ID");
    }

    private BookingRow unclear(BookingRow row, Transfer transfer, Match match, String name) {
        String steps = match.shares().isEmpty()
                ? "which deposit of " + name + " does it return? Take back each of its parts with "
                        + (canReverse() ? "'kindling treasury reverse WALLET ID MEMBER', or else " : "")
                        + "a correction by its member"
                : "does it return " + booking(match, name) + "? If so, " + remedies(transfer, match);
        return row.as(
                RowState.UNMATCHED,
                steps + "; then repeat the import, and name the corrections with --same " + row.line() + "=ID+ID");
    }

    /** The commands that take back the shares of a match. */
    private String remedies(Transfer transfer, Match match) {
        String reference = new BankDate(transfer.date()).returnReference();
        return match.shares().stream()
                .map(share -> canReverse()
                                && reversal(transfer, share).refusal().isEmpty()
                        ? "run: kindling treasury reverse WALLET "
                                + share.entry().id().hex() + " "
                                + ShellWord.of(name(share.entry().member())) + " --amount "
                                + club.words().unit().number(share.units()) + " --reference " + ShellWord.of(reference)
                        : payment(share.entry().member(), share.units(), "correction", reference))
                .collect(Collectors.joining("; "));
    }

    private BookingRow known(BookingRow row, Transfer transfer, Match match) {
        BookingRow marked = marked(row, match, new BankDate(transfer.date()).transferReference());
        // Before a fork, any member may have got it.
        boolean isUnknown = match.entry().isEmpty() && club.isBooked(treasury.account(), match.mark());
        return (match.isBegun() ? transfer.member() : holder(transfer, match))
                .filter(any -> !isUnknown)
                .map(member -> marked.to(member, ""))
                .orElse(marked);
    }

    private BookingRow returned(BookingRow row, Transfer transfer, Match match, String booking) {
        return canReverse()
                        && match.shares().stream()
                                .findFirst()
                                .flatMap(share -> reversal(transfer, share).refusal())
                                .filter(reason -> reason != ChargePlan.Reason.ALREADY_RETURNED || !match.isBegun())
                                .isEmpty()
                ? row.as(RowState.TO_REVERSE, "returns " + club.text(match.units()) + ": " + booking)
                : row.as(
                        RowState.UNMATCHED,
                        "returns " + booking + ", which the treasury cannot reverse; "
                                + payment(
                                        transfer.member().orElseThrow(),
                                        match.units(),
                                        "correction",
                                        new BankDate(transfer.date()).returnReference()));
    }

    private static Optional<Address> holder(Transfer transfer, Match match) {
        return match.entry().map(BankEntry::member).or(transfer::member);
    }

    private String name(Address member) {
        return club.name(club.text(member));
    }

    private String booking(Match match, String name) {
        return match.shares().stream()
                .map(this::words)
                .reduce((one, other) -> one + " and " + other)
                .orElse(
                        match.isInherited()
                                ? "a booking from before the fork"
                                : "a deposit of " + name + " that is yet to be booked");
    }

    private long takenBack(BankEntry entry) {
        return corrections.getOrDefault(entry.id(), List.of()).stream()
                .filter(each -> each.member().equals(entry.member()))
                .mapToLong(each -> -each.units())
                .sum();
    }

    private String words(Share share) {
        BankEntry entry = share.entry();
        long back = takenBack(entry);
        return (entry.begun().isPresent() ? "the begun " : "the ")
                + Slug.of(entry.purpose().kind()) + " " + entry.name() + " of " + name(entry.member())
                + " on " + entry.day() + " (" + club.text(share.units())
                + (share.units() < Math.abs(entry.units()) ? " of " + club.text(Math.abs(entry.units())) : "")
                + (back > 0 ? ", " + club.text(back) + " taken back)" : ")");
    }

    private BookingRow refund(BookingRow row, Transfer transfer, Match match, String name) {
        return row.as(
                RowState.SKIPPED,
                "outgoing to " + name + "; if it pays out a balance or a part of a deposit, "
                        + payment(
                                transfer.member().orElseThrow(),
                                match.units(),
                                "withdrawal",
                                new BankDate(transfer.date()).transferReference()));
    }

    private String payment(Address member, long units, String kind, String reference) {
        boolean isKept = Charging.kept(club.network(), dispatch.peer()).accounts().stream()
                .anyMatch(each -> Address.of(each.key()).equals(member));
        return (isKept
                        ? "run: kindling treasury debit WALLET " + ShellWord.of(name(member)) + " "
                        : name(member) + " runs: kindling wallet send WALLET --to treasury=")
                + club.words().unit().number(units) + " --kind " + kind + " --reference " + ShellWord.of(reference);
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

    private Plan<ChargePlan.Reason> reversal(Transfer transfer, Share share) {
        BankEntry entry = share.entry();
        Hash deposit = entry.begun().flatMap(Request::corrects).orElse(entry.id());
        ChargePlan.Reversal wish = new ChargePlan.Reversal(
                deposit,
                Optional.of(Amount.of(share.units())),
                entry.purpose().category(),
                new BankDate(transfer.date()).returnReference());
        return club.firstKey(club.text(entry.member()))
                .map(member -> ChargePlan.reversal(club, club.charges(member, Optional.of(deposit)), wish))
                .orElse(Plan.against(ChargePlan.Reason.NOT_REVERSIBLE));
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
            Match match = Objects.requireNonNull(result.matches().get(row.line()));
            if (match.finding() == Finding.TO_REVERSE) {
                match.shares().stream()
                        .map(share -> reversal(Objects.requireNonNull(transfers.get(row.line())), share))
                        .flatMap(plan -> plan.payloads(Payload.Cosign.class).stream())
                        .map(vote -> match.entry()
                                .flatMap(BankEntry::begun)
                                .orElseGet(
                                        () -> BankEntry.forRow(vote.requests().get(0), match.mark(), club::progress)))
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
                                                && !Objects.requireNonNull(
                                                                result.matches().get(row.line()))
                                                        .isBegun()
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

    BankBalance balance() {
        return result.balance();
    }

    Stream<Match> inherited() {
        return result.matches().values().stream().filter(match -> match.isInherited() && isFork());
    }

    /** Refuses a journal that would contradict the offsets of another one. */
    void requireOwnOffsets() {
        balance()
                .elsewhere()
                .forEach((share, day) -> dispatch.printer()
                        .message("the journal of another file, with a row of " + day + ", offsets " + words(share)));
        if (!balance().elsewhere().isEmpty()) {
            throw new CommandFailed(
                            ExitCode.FAILED,
                            "no journal was written; add --not-here ID to leave a booking above to the other journal; if a row of this file still is that booking, or this file replaces the other, add --offset ID, and delete the other journal or write it again")
                    .because("journals-differ");
        }
        if (!balance().claims().isEmpty()) {
            throw new CommandFailed(ExitCode.NOT_READY, "the ledger has changed; repeat the command for the journal");
        }
    }

    /** Why the two journals together may not be the bank's file. */
    List<String> differences() {
        List<String> lines = new ArrayList<>();
        result.balance()
                .differences()
                .forEach(share -> lines.add("in assets:bank, but no row of this file: " + words(share)));
        if (transfers.values().stream().anyMatch(row -> row.units() > 0 && is(row.line(), Finding.NO_MEMBER))) {
            result.unexplained().stream()
                    .filter(share -> share.entry().units() > 0)
                    .forEach(share -> lines.add("perhaps in income:other as well: " + words(share)));
        }
        return lines;
    }

    /** The unexplained deposits by hand with the member and amount of an imported row that is not called new. */
    List<String> repeats() {
        List<Map.Entry<Address, Long>> imported = transfers.values().stream()
                .filter(row -> wish.isStrict() && row.units() > 0 && row.reply().choice() != BankAnswer.Choice.NEW)
                .flatMap(row ->
                        imported(row, Objects.requireNonNull(result.matches().get(row.line()))))
                .toList();
        return result.unexplained().stream()
                .filter(hand -> hand.entry().units() > 0
                        && imported.contains(Map.entry(hand.entry().member(), hand.units() - takenBack(hand.entry()))))
                .map(hand -> words(hand) + ", transaction " + hand.entry().id().hex())
                .toList();
    }

    private static Stream<Map.Entry<Address, Long>> imported(Transfer row, Match match) {
        return match.isInherited()
                ? row.member().stream().map(member -> Map.entry(member, row.units()))
                : held(match)
                        .filter(share -> share.entry().isImported()
                                || share.entry().purpose().reference().startsWith(BankEntry.REBOOKED))
                        .map(share -> Map.entry(share.entry().member(), share.units()));
    }

    /** What the ledger has of each line. */
    Map<Integer, BankJournal.Booked> booked() {
        Map<Integer, BankJournal.Booked> booked = new HashMap<>();
        result.matches().forEach((line, match) -> {
            Transfer transfer = Objects.requireNonNull(transfers.get(line));
            long inBank = match.shares().isEmpty() && match.finding() != Finding.SAME
                    ? match.units()
                    : Share.sum(match.shares().stream().filter(Share::isInBank).toList());
            int sign = Long.signum(transfer.units());
            if (result.balance().booked().contains(line)) {
                booked.put(line, new BankJournal.Booked(sign * match.units(), sign * inBank, match.shares()));
            }
        });
        return booked;
    }
}
