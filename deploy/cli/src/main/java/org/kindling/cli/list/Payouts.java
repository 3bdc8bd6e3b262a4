package org.kindling.cli.list;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.cli.list.bank.BankRow;

/** The payments to members in a file. Rationale: a bank gives that back in their names, in any words. */
final class Payouts {
    private static final int RETURN_DAYS_MAX = 31;

    /** By amount and member: the first line of each day. */
    private final Map<Long, Map<String, NavigableMap<LocalDate, Integer>>> lines = new HashMap<>();

    private final Function<BankRow, Stream<String>> members;
    private final boolean isOldestFirst;

    /** @param members the addresses of those that a row may concern */
    Payouts(List<BankRow> rows, Function<BankRow, Stream<String>> members) {
        this.members = members;
        List<BankRow.Transfer> all =
                rows.stream().flatMap(row -> row.transfer().stream()).toList();
        this.isOldestFirst = !all.isEmpty()
                && all.get(0).date().isBefore(all.get(all.size() - 1).date());
        Set<Long> amounts = all.stream().map(BankRow.Transfer::units).collect(Collectors.toSet());
        for (BankRow row : rows) {
            row.transfer()
                    .filter(debit -> debit.units() < 0 && !debit.isReturn() && amounts.contains(-debit.units()))
                    .ifPresent(debit -> members.apply(row)
                            .forEach(member -> lines.computeIfAbsent(-debit.units(), any -> new HashMap<>())
                                    .computeIfAbsent(member, any -> new TreeMap<>())
                                    .putIfAbsent(debit.date(), row.line())));
        }
    }

    /** The line of a recent one with the member and the amount of this credit, unless it is known to follow that. */
    Optional<Integer> equalTo(BankRow row) {
        BankRow.Transfer credit = row.transfer().orElseThrow();
        LocalDate day = credit.date();
        return Stream.ofNullable(lines.get(credit.units()))
                .flatMap(byMember -> members.apply(row).flatMap(member -> Stream.ofNullable(byMember.get(member))))
                .flatMap(byDay -> byDay.subMap(day.minusDays(RETURN_DAYS_MAX), day.plusDays(1)).entrySet().stream())
                .filter(paid -> paid.getKey().isBefore(day) || !isOldestFirst || paid.getValue() < row.line())
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
