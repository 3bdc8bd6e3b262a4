package org.kindling.club;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.kindling.club.BankAnswer.Choice;
import org.kindling.club.BankBook.Item;
import org.kindling.club.BankMatching.Match;
import org.kindling.club.BankMatching.Share;
import org.kindling.club.BankMatching.Transfer;
import org.kindling.club.BankMatching.Wish;
import org.kindling.protocol.crypto.Hash;

/**
 * Accounts for each unit that the club's journal has in the bank account on the days of a file.
 *
 * @param booked the lines whose shares that journal has
 * @param offsets what no row stands for, and was corrected by hand, which that journal counts as cash
 * @param differences what else no row stands for
 * @param elsewhere what the journal of another file offsets, with the day of one of its rows
 * @param claims what the ledger must store before the journal is written, so that no second one has its offsets
 */
public record BankBalance(
        Set<Integer> booked,
        List<Share> offsets,
        List<Share> differences,
        Map<Share, LocalDate> elsewhere,
        List<BankAnswer> claims) {
    public static BankBalance empty() {
        return new BankBalance(
                new LinkedHashSet<>(), new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>(), new ArrayList<>());
    }

    /** @param tied names of bookings that belong to this file, whatever their day, each with its row or the file */
    static BankBalance of(
            List<Transfer> rows, Map<Integer, Match> matches, BankBook book, Map<String, Hash> tied, Wish wish) {
        BankBalance balance = empty();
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
        Hash file = BankMatching.fileOf(rows);
        List<Hash> marks =
                rows.stream().flatMap(row -> row.traces().marks().stream()).toList();
        boolean sharesDays = wish.notHere().contains(BankMatching.ALL);
        for (Item item : book.named.values()) {
            long rest = item.units - counted.getOrDefault(item, 0L);
            Optional<BankAnswer> claim = Optional.ofNullable(book.answers.get(Choice.OFFSET.about(item.name)))
                    .filter(answer -> !answer.parts().isEmpty());
            if (rest == 0 && claim.isEmpty() || rows.isEmpty() || !isInBank(item)) {
                continue;
            }
            BankEntry entry = item.history.get(0);
            LocalDate day = entry.bankDate().orElseThrow().day();
            boolean isCovered = days.floor(day) != null && days.ceiling(day) != null;
            boolean isTied = tied.containsKey(item.name)
                    || counted.containsKey(item)
                    || marks.stream().anyMatch(mark -> names(claim, mark));
            boolean isCorrected = rest > 0 && (item.isDisowned || book.paidBack(item.entry()) >= rest);
            boolean hasTwin = isCorrected && hasTwin(rows, entry.units(), day);
            Hash proof = tied.getOrDefault(item.name, file);
            boolean isClaimed = names(claim, proof) || names(claim, file);
            boolean isForeign =
                    claim.isPresent() && !isClaimed && !wish.offset().contains(item.name);
            boolean isHere = rest == 0 || !wish.notHere().contains(item.name);
            boolean isOurs = isHere && (isTied || isCovered && wish.notBank().contains(item.name));
            boolean differs = isHere
                    && (isCovered ? isCorrected || !sharesDays : hasTwin && !sharesDays && !book.isAnswered(item));
            if (isForeign && (isOurs || differs)) {
                balance.elsewhere.put(
                        new Share(entry, item.units, /* isInBank= */ true),
                        claim.orElseThrow().day());
            } else if (isCorrected && isOurs) {
                balance.offsets.add(new Share(entry, rest, /* isInBank= */ true));
            } else if (differs && rest != 0) {
                balance.differences.add(new Share(entry, rest, /* isInBank= */ true));
            }
            if (isOurs && isCorrected ? !isForeign && !isClaimed : claim.isPresent() && !isForeign) {
                Hash subject = Choice.OFFSET.about(item.name);
                balance.claims.add(
                        isOurs && isCorrected
                                ? claim(subject, proof, rows, day, rest)
                                : BankAnswer.of(Choice.OFFSET, subject));
            }
        }
        return balance;
    }

    /** The proof is the booking's row, or else the whole file. One with only the near row may be of any account. */
    private static BankAnswer claim(Hash subject, Hash proof, List<Transfer> rows, LocalDate day, long units) {
        Transfer near = Collections.min(rows, Comparator.comparingLong(row -> Math.abs(row.daysAfter(day))));
        Map<String, Long> names = new TreeMap<>();
        List.of(near.mark(), proof).forEach(hash -> names.put(BankEntry.nameOf(hash), units));
        return new BankAnswer(Choice.OFFSET, subject, near.date(), names);
    }

    private static boolean isInBank(Item item) {
        return !item.history.isEmpty()
                && item.shares.get(0).isInBank()
                && item.entry().begun().isEmpty();
    }

    private static boolean hasTwin(List<Transfer> rows, long units, LocalDate day) {
        return rows.stream()
                .anyMatch(row -> row.units() == units && Math.abs(row.daysAfter(day)) <= BankMatching.DAYS_SHIFTED_MAX);
    }

    private static boolean names(Optional<BankAnswer> claim, Hash hash) {
        return claim.isPresent() && claim.get().parts().containsKey(BankEntry.nameOf(hash));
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
