package org.kindling.cli.list;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sending;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;

/** Shows the rows of a list, and books the new ones, each in a transaction of its own. */
final class BookingImport {
    /** How many transactions wait at a time. A peer takes 64 of one account, and the wallet may send others. */
    private static final int WAITING_MAX = 48;

    private static final int SUBJECT_CHARACTERS_MAX = 50;

    private final ListOption list;
    private final Dispatch dispatch;
    private final Printer printer;
    private final Club club;
    private final Actor actor;
    private final BookedRows ledger;
    private final Map<Integer, Hash> sent = new HashMap<>();

    /** The output of {@code --json}. */
    private record Output(List<Line> rows) {}

    /** @param text the recipient or the payer, as the file has it */
    private record Line(
            int line,
            RowState state,
            String text,
            Optional<String> to,
            Optional<Long> amount,
            Optional<String> reference,
            Optional<String> note,
            Optional<Hash> transaction) {}

    BookingImport(ListOption list, Dispatch dispatch, Club club, Actor actor) {
        this.list = list;
        this.dispatch = dispatch;
        this.printer = dispatch.printer();
        this.club = club;
        this.actor = actor;
        this.ledger = new BookedRows(dispatch.peer(), club, actor);
    }

    BookedRows ledger() {
        return ledger;
    }

    /** The rows with what the ledger knows of them, once the transactions of an interrupted run are in blocks. */
    List<BookingRow> compared(List<BookingRow> rows) {
        ledger.awaitWaiting();
        return ledger.compared(rows.stream()
                .map(row -> list.isSkipped(row.line()) ? row.as(RowState.SKIPPED, ListOption.SKIPPED) : row)
                .toList());
    }

    /** @param advice messages that follow the preview */
    void run(List<BookingRow> rows, List<String> advice) {
        List<BookingRow> fresh =
                rows.stream().filter(row -> row.state() == RowState.NEW).toList();
        long total = fresh.stream()
                .mapToLong(row -> row.item().orElseThrow().amount().units())
                .reduce(0, (sum, units) -> Math.min(sum + units, Amount.MAX_UNITS + 1));
        show(rows);
        advice.forEach(printer::message);
        SortedMap<Integer, String> bad = new TreeMap<>();
        rows.stream().filter(row -> row.state() == RowState.BAD).forEach(row -> bad.put(row.line(), row.note()));
        String deed = Count.of(fresh.size(), "row") + ", " + club.text(total) + " from " + club.name(actor.account());
        if (!fresh.isEmpty() && bad.isEmpty()) {
            printer.message("to book: " + deed);
            ledger.requireFunds(total);
        }
        if (list.proceeds(bad, fresh.isEmpty() ? "" : "Book " + deed + "?", () -> print(rows))) {
            book(rows, fresh);
        }
    }

    private void book(List<BookingRow> rows, List<BookingRow> fresh) {
        try {
            for (int start = 0; start < fresh.size(); start += WAITING_MAX) {
                List<BookingRow> part = fresh.subList(start, Math.min(fresh.size(), start + WAITING_MAX));
                part.forEach(this::send);
                ledger.awaitWaiting();
                printer.message("sent " + (start + part.size()) + " of " + fresh.size());
            }
        } catch (CommandFailed e) {
            throw new CommandFailed(
                    e.exitCode(),
                    "stopped after " + sent.size() + " of " + Count.of(fresh.size(), "row") + ": " + e.getMessage()
                            + "; repeat the command for the rest, which books nothing twice",
                    e);
        }
        finish(rows);
    }

    private void send(BookingRow row) {
        Payload.Booking booking =
                row.item().orElseThrow().booking(row.recipient().orElseThrow());
        try {
            for (Payload payload : actor.payloads(booking, club)) {
                sent.put(
                        row.line(),
                        actor.send(payload, dispatch.price(), dispatch.peer()).id());
            }
        } catch (CommandFailed e) {
            if (isRefused(e, Fault.QUOTA_USED_UP)) {
                throw new CommandFailed(
                        e.exitCode(),
                        "the wallet has used up today's quota; wait until midnight UTC, or raise it with 'kindling"
                                + " network upgrade --quota'",
                        e);
            }
            // Another run may have been faster.
            if (!isRefused(e, Fault.ALREADY_BOOKED) && !isRefused(e, Fault.REQUEST_CLOSED)) {
                throw e;
            }
        }
    }

    private static boolean isRefused(CommandFailed failure, Fault fault) {
        return Sending.refusal(failure).filter(refused -> refused.is(fault)).isPresent();
    }

    /** Reports what the ledger has, and not what was sent: a transaction may have been dropped. */
    private void finish(List<BookingRow> rows) {
        List<BookingRow> after = new ArrayList<>();
        for (BookingRow row : ledger.compared(rows)) {
            boolean isBooked = row.state() == RowState.BOOKED_BEFORE && sent.containsKey(row.line());
            after.add(isBooked ? row.as(RowState.BOOKED, "") : row);
        }
        List<RowState> states = after.stream().map(BookingRow::state).toList();
        try {
            if (states.contains(RowState.NEW)) {
                throw new CommandFailed(
                                ExitCode.FAILED,
                                RowState.counts(states) + ": the new ones are in no block; repeat the command,"
                                        + " which books nothing twice")
                        .because("dropped");
            }
            sent.values().forEach(id -> dispatch.waiting().until(id, dispatch.peer(), printer));
        } finally {
            print(after);
        }
        printer.message(sent.isEmpty() ? "nothing was booked" : "done: " + RowState.counts(states));
        if (states.contains(RowState.BEGUN)) {
            printer.message("the begun rows are booked once " + actor.signers().needed()
                    + " signers have agreed; the others run the same command with their wallets, or answer the"
                    + " requests that 'kindling request list' shows");
        }
    }

    private void show(List<BookingRow> rows) {
        if (!printer.isJson()) {
            printer.table(
                    List.of("line", "state", "in the file", "to", "amount", "for", "note"),
                    rows.stream().map(this::cells).toList());
        }
        printer.message(
                rows.isEmpty()
                        ? "the list has no rows"
                        : RowState.counts(rows.stream().map(BookingRow::state).toList()));
    }

    private List<String> cells(BookingRow row) {
        String subject = row.subject();
        return List.of(
                Integer.toString(row.line()),
                row.state().words(),
                subject.codePointCount(0, subject.length()) > SUBJECT_CHARACTERS_MAX
                        ? subject.substring(0, subject.offsetByCodePoints(0, SUBJECT_CHARACTERS_MAX - 1)) + "…"
                        : subject,
                address(row).map(club::name).orElse(""),
                row.item().map(item -> club.text(item.amount().units())).orElse(""),
                row.item().map(item -> words(item.purpose())).orElse(""),
                row.note());
    }

    private static String words(Purpose purpose) {
        return Slug.of(purpose.kind())
                + (purpose.category().isEmpty() ? "" : " (" + purpose.category() + ")")
                + (purpose.reference().isEmpty() ? "" : ": " + purpose.reference());
    }

    private Optional<String> address(BookingRow row) {
        return row.recipient().map(to -> to.text(club.words().prefix()));
    }

    private void print(List<BookingRow> rows) {
        if (printer.isJson()) {
            printer.json(new Output(rows.stream()
                    .map(row -> new Line(
                            row.line(),
                            row.state(),
                            row.subject(),
                            address(row),
                            row.item().map(item -> item.amount().units()),
                            row.item().map(item -> item.purpose().reference()).filter(text -> !text.isEmpty()),
                            Optional.of(row.note()).filter(text -> !text.isEmpty()),
                            Optional.ofNullable(sent.get(row.line()))))
                    .toList()));
        }
    }
}
