package org.kindling.cli.list;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.kindling.api.books.RequestAnswer;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.club.ImportPlan;
import org.kindling.club.Plan;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;

/** Shows the rows of a list, and books the new ones, each in a transaction of its own. */
final class BookingImport {
    /** How many transactions wait at a time. A peer takes 64 of one account, and the wallet may send others. */
    static final int WAITING_MAX = 48;

    private static final int SUBJECT_CHARACTERS_MAX = 50;

    private final ListOption list;
    private final Dispatch dispatch;
    private final Printer printer;
    private final Club club;
    private final Actor actor;
    private final Function<Payload, Hash> sender;
    private Plan<ImportPlan.Finding> plan = new Plan<>(List.of(), List.of());

    private Optional<List<Reconciliation.Unexplained>> unexplained = Optional.empty();

    /** The transaction of each mark. */
    private final Map<Hash, Hash> sent = new HashMap<>();

    /** The output of {@code --json}. */
    private record Output(Optional<List<Reconciliation.Unexplained>> unexplained, List<Line> rows) {}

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

    BookingImport(ListOption list, Dispatch dispatch, Club club, Actor actor, Function<Payload, Hash> sender) {
        this.sender = sender;
        this.list = list;
        this.dispatch = dispatch;
        this.printer = dispatch.printer();
        this.club = club;
        this.actor = actor;
    }

    void report(List<Reconciliation.Unexplained> byHand) {
        unexplained = Optional.of(byHand);
    }

    /** The rows with what the plan says of them, once the transactions of an interrupted run are in blocks. */
    List<BookingRow> planned(List<BookingRow> read) {
        club.awaitBlock(actor.sender());
        club.awaitTreasury();
        List<BookingRow> rows = read.stream()
                .map(row -> list.isSkipped(row.line()) ? row.as(RowState.SKIPPED, ListOption.SKIPPED) : row)
                .toList();
        List<ImportPlan.Row> wanted =
                rows.stream().flatMap(row -> row.wanted().stream()).toList();
        plan = ImportPlan.of(
                club, new ImportPlan.Wish(actor.account(), actor.key().publicKey(), wanted));
        Map<Hash, ImportPlan.Finding> found = new HashMap<>();
        plan.objections().forEach(each -> found.put(each.mark(), each));
        return rows.stream()
                .map(row -> row.mark()
                        .filter(any -> row.state() == RowState.NEW || row.state() == RowState.UNMATCHED)
                        .map(found::get)
                        .map(each -> explained(row, each))
                        .orElse(row))
                .toList();
    }

    private BookingRow explained(BookingRow row, ImportPlan.Finding found) {
        String name = found.request()
                .map(request -> "request " + Dispatch.shortId(request.id()))
                .orElse("");
        return switch (found.reason()) {
            case BOOKED_BEFORE -> row.as(sent.containsKey(found.mark()) ? RowState.BOOKED : RowState.BOOKED_BEFORE, "");
            case SIGNED_BEFORE -> row.as(RowState.BEGUN, name);
            case AGREES -> row.as(RowState.NEW, "agrees to " + name);
            case BEGUN_OTHERWISE -> {
                RequestAnswer request = found.request().orElseThrow();
                String purpose = PurposeOption.words(Club.terms(request).purpose());
                yield row.as(
                        RowState.BEGUN,
                        name + ", to " + club.name(request.payee()) + " (" + purpose + "); pay or decline that");
            }
            case DECLINED -> row.as(RowState.SKIPPED, "its request was declined or withdrawn");
            case PAYS_ITSELF -> row.as(RowState.BAD, "the recipient is the account that pays");
            case NOT_FROM_TREASURY ->
                row.as(
                        RowState.BAD,
                        "only the treasury pays this kind; its signers add --account "
                                + club.treasury().address());
            case NOT_TO_TREASURY -> row.as(RowState.BAD, "only the treasury receives this kind");
            case NO_SUCH_DEBT -> row.as(RowState.BAD, "the member does not owe that much");
            case DEBT_UNCERTAIN -> row.as(RowState.BAD, "its money can still come back from a tab or another ledger");
            case BALANCE_TOO_LOW -> row;
        };
    }

    /**
     * The rows afterwards; empty after a dry run.
     *
     * @param advice messages that follow the preview
     * @param prelude acts before the first booking, if there are answers to store
     * @param sequel acts once the new rows are booked
     */
    Optional<List<BookingRow>> run(
            List<BookingRow> rows,
            List<String> advice,
            Optional<Runnable> prelude,
            UnaryOperator<List<BookingRow>> sequel) {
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
            // Every other refusal has made its row a bad one.
            if (plan.refusal().isPresent()) {
                throw new CommandFailed(
                                ExitCode.REFUSED,
                                "the new rows need " + club.text(total) + ", and " + club.name(actor.account())
                                        + " can pay " + club.text(club.funds(actor.account()))
                                        + "; nothing was changed")
                        .because(Fault.BALANCE_TOO_LOW.slug());
            }
        }
        long returns =
                rows.stream().filter(row -> row.state() == RowState.TO_REVERSE).count();
        String question = "Book " + deed + (returns == 0 ? "" : ", and reverse " + Count.of(returns, "deposit")) + "?";
        String otherwise = prelude.isPresent() ? "Store the notes for later imports?" : "";
        if (!list.proceeds(bad, fresh.isEmpty() && returns == 0 ? otherwise : question, () -> print(rows))) {
            return Optional.empty();
        }
        prelude.ifPresent(Runnable::run);
        book(fresh, plan.payloads(Payload.Booking.class));
        return Optional.of(finish(rows, sequel));
    }

    private void book(List<BookingRow> rows, List<Payload.Booking> fresh) {
        try {
            for (int start = 0; start < fresh.size(); start += WAITING_MAX) {
                List<Payload.Booking> part = fresh.subList(start, Math.min(fresh.size(), start + WAITING_MAX));
                part.forEach(this::send);
                club.awaitBlock(actor.sender());
                printer.message("sent " + (start + part.size()) + " of " + fresh.size());
            }
        } catch (CommandFailed e) {
            throw new CommandFailed(
                    e.exitCode(),
                    "stopped after " + sent.size() + " of " + Count.of(fresh.size(), "row") + ": " + e.getMessage()
                            + unsent(rows) + "; repeat the command for the rest, which books nothing twice",
                    e);
        }
    }

    private String unsent(List<BookingRow> fresh) {
        List<BookingRow> left = fresh.stream()
                .filter(row -> !sent.containsKey(row.mark().orElseThrow()))
                .toList();
        return left.isEmpty() ? "" : "; left out: " + BookingRow.lines(left);
    }

    private void send(Payload.Booking booking) {
        try {
            for (Payload payload : actor.payloads(booking, club)) {
                sent.put(booking.once().orElseThrow(), sender.apply(payload));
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
    private List<BookingRow> finish(List<BookingRow> rows, UnaryOperator<List<BookingRow>> sequel) {
        List<BookingRow> after = planned(rows);
        List<BookingRow> dropped = after.stream()
                .filter(row -> row.state() == RowState.NEW || row.state() == RowState.BAD)
                .toList();
        try {
            if (!dropped.isEmpty()) {
                throw new CommandFailed(
                                ExitCode.FAILED,
                                "left out, because no block has them: " + BookingRow.lines(dropped)
                                        + "; repeat the command," + " which books nothing twice")
                        .because("dropped");
            }
            sent.values().forEach(id -> dispatch.waiting().until(id, dispatch.peer(), printer));
            after = sequel.apply(after);
        } finally {
            print(after);
        }
        List<RowState> states = after.stream().map(BookingRow::state).toList();
        printer.message(
                sent.isEmpty() && !states.contains(RowState.REVERSED)
                        ? "nothing was booked"
                        : "done: " + RowState.counts(states));
        if (states.contains(RowState.BEGUN)) {
            printer.message("the begun rows are booked once " + actor.signers().needed()
                    + " signers have agreed; the others run the same command with their wallets, or answer the"
                    + " requests that 'kindling request list' shows");
        }
        return after;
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
        return row.recipient().map(club::text);
    }

    private void print(List<BookingRow> rows) {
        if (printer.isJson()) {
            printer.json(new Output(
                    unexplained,
                    rows.stream()
                            .map(row -> new Line(
                                    row.line(),
                                    row.state(),
                                    row.subject(),
                                    address(row),
                                    row.item().map(item -> item.amount().units()),
                                    row.item()
                                            .map(item -> item.purpose().reference())
                                            .filter(text -> !text.isEmpty()),
                                    Optional.of(row.note()).filter(text -> !text.isEmpty()),
                                    row.mark().map(sent::get)))
                            .toList()));
        }
    }
}
