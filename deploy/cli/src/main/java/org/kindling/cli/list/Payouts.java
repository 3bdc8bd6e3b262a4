package org.kindling.cli.list;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.club.BankAnswer;
import org.kindling.club.BankEntry;
import org.kindling.club.BankMatching;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;

/** The club's payments to members. Rationale: a bank gives those back in their names, in any words. */
final class Payouts {
    private static final int RETURN_DAYS_MAX = 31;

    /** By amount and member: the first line of each day. */
    private final Map<Long, Map<String, NavigableMap<LocalDate, Integer>>> lines = new HashMap<>();

    /** The subjects of the notes about earlier files. */
    private final Set<Hash> noted;

    private final List<BankRow> rows;
    private final Function<BankRow, Stream<String>> members;
    private final boolean isOldestFirst;

    /** @param members the addresses of those that a row may concern */
    Payouts(List<BankRow> rows, List<BankAnswer> stored, Function<BankRow, Stream<String>> members) {
        this.noted = stored.stream()
                .filter(answer -> answer.choice() == BankAnswer.Choice.PAID_OUT)
                .map(BankAnswer::subject)
                .collect(Collectors.toSet());
        this.rows = rows;
        this.members = members;
        List<BankRow.Transfer> all =
                rows.stream().flatMap(row -> row.transfer().stream()).toList();
        this.isOldestFirst =
                !all.isEmpty() && all.get(0).date().isBefore(all.getLast().date());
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

    /** By line: what the ledger must keep of each payment that may come back after this file, unless it books it. */
    Map<Integer, List<BankAnswer>> notes() {
        LocalDate first = rows.stream()
                .flatMap(row -> row.transfer().stream())
                .map(money -> money.date().minusDays(RETURN_DAYS_MAX))
                .max(Comparator.naturalOrder())
                .orElse(LocalDate.MAX);
        Map<Integer, List<BankAnswer>> notes = new TreeMap<>();
        for (BankRow row : rows) {
            row.transfer()
                    .filter(debit -> debit.units() < 0
                            && !debit.isReturn()
                            && !debit.date().isBefore(first))
                    .ifPresent(debit -> notes.put(
                            row.line(),
                            members.apply(row)
                                    .map(member -> note(member, -debit.units(), debit.date()))
                                    .toList()));
        }
        return notes;
    }

    private static BankAnswer note(String member, long units, LocalDate day) {
        Hash subject = new Marks().next("payout", member, Long.toString(units), day.toString());
        return new BankAnswer(BankAnswer.Choice.PAID_OUT, subject, LocalDate.EPOCH, Map.of());
    }

    /** The day of a recent one of another file with the member and the amount of this credit. */
    Optional<LocalDate> earlierDay(BankRow row) {
        BankRow.Transfer credit = row.transfer().orElseThrow();
        List<String> named = noted.isEmpty() ? List.of() : members.apply(row).toList();
        Map<String, NavigableMap<LocalDate, Integer>> own = lines.getOrDefault(credit.units(), Map.of());
        return credit.date()
                .minusDays(RETURN_DAYS_MAX)
                .datesUntil(credit.date().plusDays(1))
                .filter(day -> named.stream()
                        .filter(member ->
                                !own.getOrDefault(member, new TreeMap<>()).containsKey(day))
                        .anyMatch(member ->
                                noted.contains(note(member, credit.units(), day).subject())))
                .findFirst();
    }

    /**
     * By line: the payee that has recently deposited the amount of a debit, by the ledger or by the file.
     *
     * @param payees by line: the addresses of the members that a debit may name
     */
    static Map<Integer, String> refunded(
            Map<Integer, List<String>> payees,
            Map<Integer, BankMatching.Transfer> rows,
            List<BankEntry> entries,
            Function<Address, String> text) {
        Map<List<?>, LocalDate> latest = new HashMap<>();
        BinaryOperator<LocalDate> later = BinaryOperator.maxBy(Comparator.naturalOrder());
        entries.forEach(each -> latest.merge(List.of(text.apply(each.member()), each.units()), each.day(), later));
        rows.values()
                .forEach(row -> row.member()
                        .ifPresent(
                                member -> latest.merge(List.of(text.apply(member), row.units()), row.date(), later)));
        Map<Integer, String> found = new HashMap<>();
        rows.forEach((line, debit) -> payees.getOrDefault(line, List.of()).stream()
                .filter(member -> !latest.getOrDefault(List.of(member, -debit.units()), LocalDate.MIN)
                        .isBefore(debit.date().minusDays(BankMatching.DAYS_APART_MAX)))
                .findFirst()
                .ifPresent(member -> found.put(line, member)));
        return found;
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
