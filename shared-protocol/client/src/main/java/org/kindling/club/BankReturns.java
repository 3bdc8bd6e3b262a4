package org.kindling.club;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.club.BankBook.Item;
import org.kindling.club.BankMatching.Finding;
import org.kindling.club.BankMatching.Match;
import org.kindling.club.BankMatching.Share;
import org.kindling.club.BankMatching.Transfer;
import org.kindling.protocol.ledger.Address;

/** Finds the deposits of outgoing rows that are not booked yet. A return takes back one whole transfer. */
final class BankReturns {
    private final BankBook book;
    private final LocalDate forkDay;
    private final Map<Integer, Match> matches;
    private final List<Credit> credits = new ArrayList<>();

    /** For each part of a divided row, its whole: a smaller return takes one debit of a batch. */
    private final Map<Credit, Long> wholes = new LinkedHashMap<>();

    /**
     * Money that the bank may take back.
     *
     * @param finding of its return
     * @param isByHand whether no row is known for it, so that it may be late, or a part of a transfer
     */
    private record Credit(
            LocalDate day,
            long units,
            Predicate<Optional<Address>> isFor,
            List<Share> shares,
            Finding finding,
            boolean isByHand) {}

    BankReturns(BankBook book, LocalDate forkDay, Map<Integer, Match> matches) {
        this.book = book;
        this.forkDay = forkDay;
        this.matches = matches;
    }

    /** Adds the missing matches, first for the rows that have the very amount of a deposit. */
    void match(List<Transfer> rows) {
        book.named.values().stream().filter(item -> item.entry().units() > 0).forEach(this::add);
        rows.stream().filter(row -> row.units() > 0).forEach(this::add);
        List<Transfer> open = rows.stream()
                .filter(row -> !matches.containsKey(row.line()))
                .sorted(Comparator.comparing((Transfer row) -> !takesBack(row)).thenComparing(Transfer::date))
                .toList();
        open.stream()
                .filter(row -> takesBack(row) && own(row).anyMatch(each -> isLike(each, row)))
                .forEach(this::decide);
        open.stream().filter(row -> !matches.containsKey(row.line())).forEach(this::decide);
    }

    private void add(Item item) {
        long units = item.isByHand() ? Math.min(item.open, book.rest(item.entry())) : item.units;
        List<Share> left = item.part(units).stream()
                .filter(share -> book.rest(share.entry()) > 0)
                .toList();
        if (units > 0
                && !left.isEmpty()
                && !(item.isByHand() && BankEntry.isCash(item.entry().purpose()))) {
            Finding finding = item.shares.size() == 1 && book.rest(item.entry()) >= units
                    ? Finding.TO_REVERSE
                    : Finding.UNCLEAR_RETURN;
            List<Share> made = left.stream()
                    .filter(share -> share.entry().begun().isEmpty())
                    .map(share -> new Share(
                            share.entry(), Math.min(share.units(), book.rest(share.entry())), share.isInBank()))
                    .toList();
            for (Share share : item.shares.size() > 1 ? made : List.<Share>of()) {
                Credit part = new Credit(
                        item.day,
                        share.units(),
                        Optional.of(share.entry().member())::equals,
                        List.of(share),
                        Finding.TO_REVERSE,
                        /* isByHand= */ false);
                credits.add(part);
                wholes.put(part, units);
            }
            // What is not from the bank may have moved a transfer to another member, so it still raises doubt.
            credits.add(new Credit(
                    item.day,
                    units,
                    member -> !item.isNotBank && item.isFor(member),
                    made,
                    finding,
                    item.isByHand() && !item.isNotBank));
        }
    }

    private void add(Transfer row) {
        Match match = Objects.requireNonNull(matches.get(row.line()));
        boolean isOpen =
                List.of(Finding.MAYBE_SAME, Finding.WAITS, Finding.NO_MEMBER).contains(match.finding());
        boolean isNew = match.finding() == Finding.NEW || match.finding() == Finding.TO_REBOOK;
        if (isOpen || isNew || match.shares().isEmpty() && match.finding() != Finding.IGNORED) {
            Finding finding =
                    isOpen ? Finding.RETURN_WITHOUT_DEPOSIT : isNew ? Finding.TO_REVERSE : Finding.UNCLEAR_RETURN;
            credits.add(new Credit(
                    row.date(), row.units(), row.member()::equals, List.of(), finding, /* isByHand= */ false));
        }
    }

    private void decide(Transfer row) {
        List<Credit> fitting =
                own(row).filter(each -> takesBack(row) || isLike(each, row)).toList();
        boolean isExact = fitting.stream().anyMatch(each -> isLike(each, row));
        // With a fee, the deposit is recent and the larger part.
        List<Credit> likely = fitting.stream()
                .filter(each -> isExact
                        ? isLike(each, row)
                        : each.units() == -row.units() || 2 * each.units() > -row.units() && isRecent(each, row))
                .toList();
        List<Credit> meant = likely.isEmpty() ? fitting : likely;
        boolean mayBeInherited = takesBack(row)
                && !isExact
                && (meant.isEmpty()
                        ? forkDay.isAfter(LocalDate.MIN)
                        : row.daysAfter(forkDay) <= BankMatching.DAYS_APART_MAX);
        if (meant.stream().anyMatch(each -> each.finding() == Finding.RETURN_WITHOUT_DEPOSIT)
                || meant.isEmpty() && !mayBeInherited) {
            put(
                    row,
                    takesBack(row) || isExact ? Finding.RETURN_WITHOUT_DEPOSIT : Finding.REFUND,
                    List.of(),
                    -row.units());
        } else if (mayBeInherited
                || fitting.stream()
                        .anyMatch(each -> each.isByHand()
                                && each.units() < -row.units()
                                && (isRecent(each, row) || meant.contains(each)))
                || meant.stream()
                        .anyMatch(
                                each -> each.units() != meant.get(0).units() || each.finding() != Finding.TO_REVERSE)) {
            boolean isKnown =
                    !mayBeInherited && meant.size() == 1 && fitting.stream().noneMatch(Credit::isByHand);
            put(row, Finding.UNCLEAR_RETURN, isKnown ? meant.get(0).shares() : List.of(), -row.units());
        } else {
            take(row, meant, isExact);
        }
    }

    private void take(Transfer row, List<Credit> meant, boolean isExact) {
        // A deposit that is yet to be booked may still go to other members, so the return waits for it.
        Credit latest = Collections.max(
                meant,
                Comparator.comparing((Credit each) -> each.shares().isEmpty()).thenComparing(Credit::day));
        // The debit of this payer may have been for another member, such as a child.
        boolean isClear = row.isReturn()
                && isExact
                && row.daysAfter(forkDay) > BankMatching.DAYS_APART_MAX
                && credits.stream()
                        .noneMatch(each -> each.isByHand()
                                ? isRecent(each, row)
                                : isLike(each, row) && !each.isFor().test(row.member()));
        // One that a question offers still raises doubt.
        credits.remove(latest);
        if (!isClear && !row.party().isAssigned()) {
            credits.add(new Credit(
                    latest.day(), latest.units(), any -> false, List.of(), latest.finding(), latest.isByHand()));
        }
        put(
                row,
                isClear || row.party().isAssigned() ? Finding.TO_REVERSE : Finding.MAYBE_RETURN,
                latest.shares(),
                latest.units());
    }

    private Stream<Credit> own(Transfer row) {
        return credits.stream()
                .filter(each -> each.units() <= -row.units()
                        && (each.isByHand() || row.daysAfter(each.day()) >= 0)
                        && each.isFor().test(row.member())
                        && wholes.getOrDefault(each, Long.MAX_VALUE) > -row.units());
    }

    private static boolean isLike(Credit credit, Transfer row) {
        return credit.units() == -row.units() && isRecent(credit, row);
    }

    private static boolean isRecent(Credit credit, Transfer row) {
        long age = row.daysAfter(credit.day());
        return age <= BankMatching.DAYS_APART_MAX && (age >= 0 || credit.isByHand());
    }

    private static boolean takesBack(Transfer row) {
        return row.isReturn() || row.party().isAssigned();
    }

    private void put(Transfer row, Finding finding, List<Share> shares, long units) {
        matches.put(row.line(), new Match(finding, row.mark(), shares, units, List.of()));
    }
}
