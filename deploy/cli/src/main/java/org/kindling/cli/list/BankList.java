package org.kindling.cli.list;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.cli.list.csv.Words;
import org.kindling.club.BankDate;
import org.kindling.club.BankMatching;
import org.kindling.club.ImportPlan;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Purpose;

/** Gives the rows of a bank's file their marks. The member is no part of them, so a row is booked for one only. */
final class BankList {
    private final BankFile file;
    private final String category;
    private final Marks marks = new Marks();
    private final Map<Integer, Marks> releasedMarks = new HashMap<>();
    private final boolean readsAsReleased;
    private final Map<List<?>, Integer> firstLines = new HashMap<>();

    /**
     * @param row {@link RowState#UNMATCHED} if it is incoming money
     * @param marks of a transfer: all under which it may have been booked, the preferred one first
     * @param misread of a row that brings no money: those under which an earlier import may have booked it as a deposit
     */
    record Entry(BookingRow row, BankRow bank, List<Hash> marks, List<Hash> misread) {
        BankMatching.Traces traces() {
            return traces(bank.transfer().orElseThrow(), marks);
        }

        BankMatching.Traces traces(BankRow.Transfer transfer, List<Hash> own) {
            BankRow.Readings others = bank.texts().readings();
            return new BankMatching.Traces(
                    own,
                    Stream.concat(Stream.of(transfer.date()), others.days().stream())
                            .toList(),
                    Stream.concat(Stream.of(Math.abs(transfer.units())), others.amounts().stream())
                            .toList());
        }
    }

    private BankList(BankFile file, String category) {
        this.file = file;
        this.category = category;
        this.readsAsReleased = file.rows().stream()
                .filter(row -> row.transfer().filter(known -> known.units() > 0).isPresent())
                .allMatch(BankList::readsAsReleased);
    }

    /** @param category of the deposits; may be empty */
    static List<Entry> read(BankFile file, String category) {
        BankList list = new BankList(file, category);
        List<Entry> entries = file.rows().stream().map(list::entry).toList();
        // Among equal rows, the deposits have the first numbers.
        return entries.stream().map(list::withMisread).toList();
    }

    private Entry withMisread(Entry entry) {
        BankRow row = entry.bank();
        if (!row.failed().isEmpty()) {
            List<Hash> all = new ArrayList<>();
            for (int days = 0; days < row.failed().size(); days++) {
                all.addAll(marks(row.failed().get(days), row.texts(), days));
            }
            return new Entry(entry.row(), row, entry.marks(), all);
        }
        return entry.row().state() != RowState.SKIPPED || row.isUnsettled()
                ? entry
                : new Entry(
                        entry.row(),
                        row,
                        entry.marks(),
                        released(row.texts(), 0).stream()
                                .flatMap(Optional::stream)
                                .toList());
    }

    private Entry entry(BankRow row) {
        if (row.transfer().isEmpty() || !row.cause().isEmpty()) {
            return without(row, row.isBad() ? RowState.BAD : RowState.SKIPPED, row.cause(), List.of());
        }
        BankRow.Transfer transfer = row.transfer().get();
        List<Hash> all = marks(transfer, row.texts(), 0);
        Integer first = firstLines.putIfAbsent(List.of(transfer, row.texts()), row.line());
        if (first != null && !transfer.id().isEmpty() && file.opening().isEmpty()) {
            return without(row, RowState.BAD, "it repeats line " + first + ", with the same id", List.of());
        }
        if (transfer.units() <= 0) {
            return without(row, RowState.SKIPPED, "outgoing", all);
        }
        Purpose purpose =
                new Purpose(Purpose.Kind.DEPOSIT, category, new BankDate(transfer.date()).transferReference());
        ImportPlan.Row item = new ImportPlan.Row(all.get(0), Amount.of(transfer.units()), purpose, Optional.empty());
        return new Entry(
                new BookingRow(row.line(), RowState.UNMATCHED, row.subject(), "", Optional.of(item)),
                row,
                all,
                List.of());
    }

    private static Entry without(BankRow row, RowState state, String cause, List<Hash> marks) {
        return new Entry(BookingRow.without(row.line(), state, row.subject(), cause), row, marks, List.of());
    }

    /** By the bank's id, by the columns that are read, and by those that a34d8bc read. */
    private List<Hash> marks(BankRow.Transfer transfer, BankRow.Texts texts, int daysLater) {
        String money = transfer.date() + "\n" + transfer.units();
        List<Hash> all = new ArrayList<>(List.of(marks.next("transfer", money, String.join("\n", stable(texts)))));
        List<Optional<Hash>> readings = transfer.units() > 0 ? released(texts, daysLater) : List.of();
        for (int at = 0; at < readings.size(); at++) {
            int rank = readsAsReleased && at == 0 ? 0 : all.size();
            readings.get(at).ifPresent(mark -> all.add(rank, mark));
        }
        if (!transfer.id().isEmpty()) {
            Hash ofRow = marks.next("id", money, transfer.id());
            Hash ofId = new Marks().next("id", transfer.id());
            Stream.of("", transfer.idKind())
                    .distinct()
                    .map(kind -> new Marks().next("source", file.idSource() + kind))
                    .forEach(source -> all.add(0, BankMatching.markWithSource(ofRow, ofId, source)));
        }
        return all;
    }

    /** The mark of each reading. */
    private List<Optional<Hash>> released(BankRow.Texts texts, int daysLater) {
        List<Optional<Hash>> all = new ArrayList<>();
        for (Optional<BankRow.Released> reading : texts.readings().released()) {
            Marks counted = releasedMarks.computeIfAbsent(all.size(), any -> new Marks());
            all.add(reading.map(read -> counted.next(
                    "deposit",
                    read.date().plusDays(daysLater) + "\n" + read.units(),
                    String.join("\n", read.texts()))));
        }
        return all;
    }

    private static boolean readsAsReleased(BankRow row) {
        BankRow.Transfer now = row.transfer().orElseThrow();
        List<BankRow.Released> all = row.texts().readings().released().stream()
                .flatMap(Optional::stream)
                .toList();
        return !all.isEmpty()
                && all.get(0).texts().equals(stable(row.texts()))
                && all.stream().allMatch(read -> read.date().equals(now.date()) && read.units() == now.units());
    }

    private static List<String> stable(BankRow.Texts texts) {
        return List.of(
                Words.stable(texts.party()),
                texts.references().stream().map(Words::stable).sorted().collect(Collectors.joining()));
    }
}
