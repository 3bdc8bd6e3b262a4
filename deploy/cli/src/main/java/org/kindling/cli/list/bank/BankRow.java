package org.kindling.cli.list.bank;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A row of a bank's file.
 *
 * @param line of a table; in CAMT, the number of the transaction
 * @param cause why it has no transfer, or one that only moves the balance; otherwise empty text
 * @param failed the credit that an earlier export may have shown as completed, for each day that it may have had
 */
public record BankRow(
        int line, Texts texts, Optional<Transfer> transfer, String cause, Standing standing, List<Transfer> failed) {
    private static final String UNSETTLED = "pending or cancelled";

    /** Why a row may concern a member, although it has no transfer. */
    public enum Standing {
        UNDERSTOOD,
        FOREIGN,
        BAD
    }

    private BankRow(int line, Texts texts, Optional<Transfer> transfer, String cause, Standing standing) {
        this(line, texts, transfer, cause, standing, List.of());
    }

    /** Whether it is not understood. */
    public boolean isBad() {
        return standing == Standing.BAD;
    }

    /**
     * @param party the payer of incoming money, and the payee of outgoing money; may be empty
     * @param others cells of unknown meaning, by the number of their column
     * @param rest all cells that are not known to describe the club's account, besides the party and the references
     * @param details the rows below it that have no date, such as the parts of a batch
     * @param holder the name on the side of the club's account; may be empty
     * @param unknownKind of a provider's row that may be no payment; empty text if its column is unknown, too
     */
    public record Texts(
            String party,
            List<String> references,
            Map<Integer, String> others,
            String rest,
            List<String> details,
            String holder,
            Optional<String> unknownKind,
            Readings readings) {
        public String text() {
            return references.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
        }
    }

    /**
     * What an earlier import may have taken from the row.
     *
     * @param released as a34d8bc read it: with the columns that are chosen now, and then with fewer of them
     * @param amounts without signs
     */
    public record Readings(List<Optional<Released>> released, List<LocalDate> days, List<Long> amounts) {}

    /** The parts of a mark of a34d8bc; the texts are the payer and the references. */
    public record Released(LocalDate date, long units, List<String> texts) {}

    /**
     * Money that the bank has booked, in the currency of the network.
     *
     * @param units negative if it has left the account
     * @param fee what the bank has taken besides
     * @param id the bank's own; may be empty
     * @param isReturn whether it takes back an earlier one
     * @param idKind what the id is made of, if a format has several ways; ids of two kinds cannot be compared
     */
    public record Transfer(LocalDate date, long units, long fee, String id, boolean isReturn, String idKind) {
        public Transfer(LocalDate date, long units, long fee, String id, boolean isReturn) {
            this(date, units, fee, id, isReturn, "");
        }

        /** What it does to the balance. */
        public long change() {
            return units - fee;
        }
    }

    static BankRow of(int line, Texts texts, Transfer transfer) {
        return transfer.units() == 0 && transfer.fee() == 0
                ? ignored(line, texts, "the amount is 0")
                : new BankRow(line, texts, Optional.of(transfer), "", Standing.UNDERSTOOD);
    }

    static BankRow ignored(int line, Texts texts, String cause) {
        return new BankRow(line, texts, Optional.empty(), cause, Standing.UNDERSTOOD);
    }

    static BankRow unsettled(int line, Texts texts) {
        return ignored(line, texts, UNSETTLED);
    }

    static BankRow failed(int line, Texts texts, List<Transfer> credits) {
        return new BankRow(line, texts, Optional.empty(), UNSETTLED, Standing.UNDERSTOOD, credits);
    }

    public boolean isUnsettled() {
        return cause.equals(UNSETTLED);
    }

    /** A pending row that moves the balance, and is no deposit or return. */
    BankRow held(LocalDate date, long change) {
        return new BankRow(line, texts, Optional.of(new Transfer(date, 0, -change, "", false)), cause, standing);
    }

    static BankRow foreign(int line, Texts texts, String currency, BankFile.Terms terms) {
        return new BankRow(
                line,
                texts,
                Optional.empty(),
                "in " + currency
                        + (BankFile.isCurrency(terms.unit().symbol())
                                ? ", which is not the currency of the network"
                                : "; if the network counts in that, add --currency " + currency),
                Standing.FOREIGN);
    }

    static BankRow bad(int line, Texts texts, IllegalArgumentException cause) {
        return new BankRow(line, texts, Optional.empty(), String.valueOf(cause.getMessage()), Standing.BAD);
    }

    /**
     * Finds the party of each return, which keeps the roles of its original at some banks, and swaps them at others.
     *
     * @param owners names of the account's holder, besides those in the other rows
     */
    static List<BankRow> withPartiesOfReturns(List<BankRow> rows, List<String> owners) {
        Set<String> holders = new HashSet<>(owners);
        rows.stream()
                .filter(row -> row.transfer.isPresent()
                        && !row.isReturn()
                        && row.cause.isEmpty()
                        && !row.texts.holder().equals(row.texts.party()))
                .forEach(row -> holders.add(row.texts.holder()));
        return rows.stream()
                .map(row -> row.isReturn() ? row.without(holders) : row)
                .toList();
    }

    /**
     * A provider releases what it has held back, in any language, as a later credit of that party and amount.
     *
     * @param hasKinds whether payments are known by their kinds
     */
    static List<BankRow> withReleases(List<BankRow> rows, boolean hasKinds) {
        Map<List<?>, Integer> held = new HashMap<>();
        Set<Integer> released = new HashSet<>();
        rows.stream()
                .filter(row -> row.transfer.isPresent()
                        && !row.isReturn()
                        && (!hasKinds || row.texts.unknownKind().isPresent())
                        && !row.texts.party().isEmpty())
                .sorted(Comparator.comparing((BankRow row) -> row.money().date())
                        .thenComparingLong(row -> row.money().change()))
                .forEach(row -> {
                    Transfer money = row.money();
                    List<?> key = List.of(row.texts.party(), Math.abs(money.change()));
                    if (money.change() < 0) {
                        held.merge(key, 1, Integer::sum);
                    } else if (money.fee() == 0 && held.getOrDefault(key, 0) > 0) {
                        held.merge(key, -1, Integer::sum);
                        released.add(row.line);
                    }
                });
        return rows.stream()
                .map(row -> released.contains(row.line) ? row.asReturn() : row)
                .toList();
    }

    private Transfer money() {
        return transfer.orElseThrow();
    }

    private BankRow asReturn() {
        return of(line, texts, new Transfer(money().date(), money().units(), 0, money().id(), /* isReturn= */ true));
    }

    private BankRow without(Set<String> holders) {
        List<String> names = Stream.of(texts.holder(), texts.party())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        List<String> others =
                names.stream().filter(name -> !holders.contains(name)).toList();
        String party = String.join(" / ", others.size() == 1 ? others : names);
        return of(
                line,
                new Texts(
                        party,
                        texts.references(),
                        texts.others(),
                        texts.rest(),
                        texts.details(),
                        others.size() == 1 ? "" : party,
                        texts.unknownKind(),
                        texts.readings()),
                transfer.orElseThrow());
    }

    /** Whether it is a return whose party cannot be told from the holder of the account. */
    public boolean mayNameHolder() {
        return isReturn() && !texts.holder().isEmpty();
    }

    private boolean isReturn() {
        return transfer.filter(Transfer::isReturn).isPresent();
    }

    public String subject() {
        return Stream.of(texts.party(), texts.text())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(": "));
    }
}
