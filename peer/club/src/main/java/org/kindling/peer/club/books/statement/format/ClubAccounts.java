package org.kindling.peer.club.books.statement.format;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Item;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.api.books.StatementAnswer.Party;
import org.kindling.api.books.StatementAnswer.Row;
import org.kindling.club.BankDate;
import org.kindling.protocol.crypto.Hash;

/** What the treasury's side of each row is in the club's books. A correction counts against what it corrects. */
public final class ClubAccounts {
    /** The reference of a payment between two treasuries that stands for a bank transfer. */
    public static final String SETTLED = "Settled by bank";

    private final String treasury;
    private final List<StatementAnswer.Ledger> ledgers;
    private final Supplier<Stream<Row>> rows;
    private final Map<Hash, Place> corrected = new HashMap<>();

    enum Group {
        BANK,
        /** Money that was booked without a bank's date that counts. */
        CASH,
        INCOME,
        EXPENSE,
        /** A correction whose subject is not in the period. */
        UNKNOWN,
        /** The reserve for a partner, and a payment of the treasury to itself. */
        NONE
    }

    record Place(Group group, Kind kind, Optional<String> category) {}

    public ClubAccounts(String treasury, List<StatementAnswer.Ledger> ledgers, Supplier<Stream<Row>> rows) {
        this.treasury = treasury;
        this.ledgers = ledgers;
        this.rows = rows;
        Set<Hash> mistakes = rows.get().flatMap(row -> row.corrects().stream()).collect(Collectors.toSet());
        rows.get()
                .filter(row -> mistakes.contains(row.id()) && row.kind() != Kind.FEE && concerns(row))
                .forEach(row -> corrected.putIfAbsent(row.id(), place(row)));
    }

    boolean concerns(Row row) {
        return isTreasury(row.from()) || isTreasury(row.to());
    }

    /** Whether the row has a bank's date in a year that was closed. */
    static boolean isLate(Row row) {
        return bankDate(row).filter(date -> !date.isOpenAt(row.time())).isPresent();
    }

    private static Optional<BankDate> bankDate(Row row) {
        return BankDate.of(row.kind(), row.reference().orElse(""));
    }

    Place place(Row row) {
        if (bankDate(row).isPresent()) {
            return new Place(isLate(row) ? Group.CASH : Group.BANK, row.kind(), row.category());
        }
        Kind kind = row.reverses().orElse(row.kind());
        return row.corrects()
                .filter(any -> row.kind() == Kind.CORRECTION)
                .map(corrected::get)
                .map(first -> first.group() == Group.BANK ? new Place(Group.CASH, kind, row.category()) : first)
                .orElseGet(() -> new Place(group(kind, row), kind, row.category()));
    }

    private Group group(Kind kind, Row row) {
        Optional<Party> other = isTreasury(row.to()) ? row.from() : row.to();
        // A payment names the account in the other ledger, and a reserve only the partnership.
        if (isTreasury(other)
                || ledgers.stream().anyMatch(each -> !each.isChild() && other.equals(Optional.of(each.account())))) {
            return Group.NONE;
        }
        if (other.flatMap(Party::ledger).isPresent() && row.reference().equals(Optional.of(SETTLED))) {
            return Group.CASH;
        }
        return switch (kind) {
            case DEPOSIT, WITHDRAWAL, STAKE, STAKE_RETURNED -> Group.CASH;
            case EXPENSE, WRITE_OFF -> Group.EXPENSE;
            case DUES, PAYMENT, FEE, REWARD -> isTreasury(row.to()) ? Group.INCOME : Group.EXPENSE;
            case CORRECTION, UNKNOWN -> Group.UNKNOWN;
        };
    }

    private boolean isTreasury(Optional<Party> party) {
        return party.filter(known -> known.address().equals(treasury)).isPresent();
    }

    public StatementAnswer.Summary summary() {
        Map<Place, Long> received = new HashMap<>();
        rows.get()
                .filter(this::concerns)
                .forEach(row -> received.merge(
                        place(row), isTreasury(row.to()) ? row.amount() : -row.amount(), Math::addExact));
        return new StatementAnswer.Summary(
                items(received, Group.INCOME, 1), items(received, Group.EXPENSE, -1), ledgers);
    }

    private static List<Item> items(Map<Place, Long> received, Group group, int sign) {
        return received.entrySet().stream()
                .filter(sum -> sum.getKey().group() == group && sum.getValue() != 0)
                .map(sum -> new Item(sum.getKey().kind(), sum.getKey().category(), sign * sum.getValue()))
                .sorted(Comparator.comparing(Item::kind)
                        .thenComparing(item -> item.category().orElse("")))
                .toList();
    }
}
