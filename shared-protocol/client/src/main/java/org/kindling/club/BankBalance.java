package org.kindling.club;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.kindling.club.BankBook.Item;
import org.kindling.club.BankMatching.Match;
import org.kindling.club.BankMatching.Share;
import org.kindling.club.BankMatching.Transfer;
import org.kindling.club.BankMatching.Wish;

/**
 * Accounts for each unit that the club's journal has in the bank account on the days of a file.
 *
 * @param booked the lines whose shares that journal has
 * @param offsets what no row stands for, and was corrected by hand, which that journal counts as cash
 * @param differences what else no row stands for
 */
public record BankBalance(Set<Integer> booked, List<Share> offsets, List<Share> differences) {
    /** @param tied names of bookings that belong to this file, whatever their day */
    static BankBalance of(
            List<Transfer> rows, Map<Integer, Match> matches, BankBook book, Set<String> tied, Wish wish) {
        BankBalance balance = new BankBalance(new LinkedHashSet<>(), new ArrayList<>(), new ArrayList<>());
        NavigableSet<LocalDate> days = new TreeSet<>();
        Map<Item, Long> counted = new LinkedHashMap<>();
        Set<Share> offered = new LinkedHashSet<>();
        for (Transfer row : rows) {
            days.add(row.date());
            Match match = Objects.requireNonNull(matches.get(row.line()));
            if (isBooked(row, match, offered) && !match.isBegun()) {
                balance.booked.add(row.line());
                match.shares().forEach(share -> counted.merge(book.owner(share), share.units(), Long::sum));
            }
        }
        boolean sharesDays = wish.notHere().contains(BankMatching.ALL);
        for (Item item : book.named.values()) {
            long rest = item.units - counted.getOrDefault(item, 0L);
            if (rest == 0
                    || item.history.isEmpty()
                    || !item.shares.get(0).isInBank()
                    || item.entry().begun().isPresent()
                    || wish.notHere().contains(item.name)) {
                continue;
            }
            BankEntry entry = item.history.get(0);
            LocalDate day = entry.bankDate().orElseThrow().day();
            boolean isCovered = days.floor(day) != null && days.ceiling(day) != null;
            boolean isTied = tied.contains(item.name) || counted.containsKey(item);
            boolean isCorrected = rest > 0 && (item.isDisowned || book.paidBack(item.entry()) >= rest);
            boolean hasTwin = isCorrected
                    && rows.stream()
                            .anyMatch(row -> row.units() == entry.units()
                                    && Math.abs(row.daysAfter(day)) <= BankMatching.DAYS_SHIFTED_MAX);
            // Only one journal may offset it, and that of another account or month might.
            boolean isOurs = isTied
                    || isCovered && (hasTwin && !sharesDays || wish.notBank().contains(item.name));
            if (isCorrected && isOurs) {
                balance.offsets.add(new Share(entry, rest, /* isInBank= */ true));
            } else if (isCovered ? isCorrected || !sharesDays : hasTwin && !sharesDays && !book.isAnswered(item)) {
                balance.differences.add(new Share(entry, rest, /* isInBank= */ true));
            }
        }
        return balance;
    }

    private static boolean isBooked(Transfer row, Match match, Set<Share> offered) {
        return switch (match.finding()) {
            case MARKED, SAME, IMPORTED, TAKEN_BACK, WITH_OTHER_MEMBER, PAID_BACK, TO_REBOOK -> true;
            case MAYBE_SAME ->
                match.entry()
                                .flatMap(BankEntry::bankDate)
                                .filter(date -> row.traces().days().contains(date.day()))
                                .isPresent()
                        && offered.addAll(match.shares());
            case NEW, IGNORED, WAITS, CONTESTED, REPLACED, NO_MEMBER, REFUND -> false;
            case TO_REVERSE, MAYBE_RETURN, RETURN_WITHOUT_DEPOSIT, UNCLEAR_RETURN -> false;
        };
    }
}
