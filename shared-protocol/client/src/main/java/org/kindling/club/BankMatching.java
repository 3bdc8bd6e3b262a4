package org.kindling.club;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Purpose;

/** Matches the transfers of a bank's file with the treasury's bookings. A booking explains one transfer at most. */
public final class BankMatching {
    /** How far apart a debit and its return, or a refund and its withdrawal, may be. SEPA allows eight weeks. */
    public static final int DAYS_APART_MAX = 70;

    /** How long before the bank's date a deposit may have been booked by hand. */
    private static final int DAYS_EARLY_MAX = 14;

    /** The marks of rows with ids end alike if the ids have one source. */
    private static final int SOURCE_BYTES = 4;

    private static final String REBOOKED = "Reassigned: ";

    private final List<Entry> entries;
    private final Predicate<Hash> isUsed;
    private final Map<Hash, Entry> marked = new LinkedHashMap<>();
    private final Map<Hash, List<Entry>> corrections = new LinkedHashMap<>();

    /** The entries that explain no transfer yet, by the bank's date, or else by their member. */
    private final Map<Object, Set<Entry>> free = new LinkedHashMap<>();

    private final Map<Integer, Match> matches = new LinkedHashMap<>();

    /** What the user has said of a row. */
    public enum Choice {
        NONE,
        /** It is for this member, and is none of the bookings that look like it. */
        ASSIGNED,
        /** It is the booking that was offered. */
        SAME
    }

    /**
     * @param units negative if the money has left the bank account
     * @param marks all under which it may have been booked; a new booking gets the first
     */
    public record Transfer(
            int line,
            LocalDate date,
            long units,
            boolean isReturn,
            List<Hash> marks,
            Optional<Address> member,
            Choice choice) {}

    /** A deposit to a member, or a correction or a withdrawal from one. */
    public record Entry(
            Hash id,
            int part,
            Instant time,
            Address member,
            long units,
            Purpose purpose,
            Optional<Hash> corrects,
            Optional<Hash> mark) {
        public Optional<BankDate> bankDate() {
            return BankDate.of(Kind.valueOf(purpose.kind().name()), purpose.reference());
        }

        public LocalDate day() {
            return bankDate().map(BankDate::day).orElse(LocalDate.ofInstant(time, ZoneOffset.UTC));
        }

        private boolean is(Purpose.Kind kind) {
            return purpose.kind() == kind;
        }
    }

    public enum Finding {
        NEW,
        /** New, because the equal deposit has another id. */
        SECOND,
        /** Its mark is used. */
        MARKED,
        /** The user assigns it to another member than the one who has it. */
        WITH_OTHER_MEMBER,
        /** The same, and that member has paid it back. */
        TO_REBOOK,
        /** A booking without its mark stands for it. */
        SAME,
        MAYBE_SAME,
        NO_MEMBER,
        /** It returns a deposit. */
        TO_REVERSE,
        /** It fits a deposit, but is larger or is not called a return. */
        MAYBE_RETURN,
        RETURN_WITHOUT_DEPOSIT,
        /** Paid to a member, without a withdrawal. */
        REFUND
    }

    /**
     * @param entry the booking that it concerns; empty also for one before a fork, and for a new deposit of this file
     * @param units how much of the transfer that is about, without a sign
     */
    public record Match(Finding finding, Hash mark, Optional<Entry> entry, long units) {}

    /** A deposit that can still be returned. */
    private record Credit(LocalDate date, long units, Optional<Entry> entry) {}

    private BankMatching(List<Entry> entries, Predicate<Hash> isUsed) {
        this.entries = entries;
        this.isUsed = isUsed;
        for (Entry entry : entries) {
            entry.mark().ifPresent(mark -> marked.put(mark, entry));
            entry.corrects()
                    .ifPresent(id -> corrections
                            .computeIfAbsent(id, any -> new ArrayList<>())
                            .add(entry));
            if (!entry.purpose().reference().startsWith(REBOOKED)) {
                free.computeIfAbsent(place(entry), any -> new LinkedHashSet<>()).add(entry);
            }
        }
    }

    /**
     * The match of each line.
     *
     * @param entries oldest first
     * @param isUsed whether a mark that no entry shows is booked or begun
     */
    public static Map<Integer, Match> of(List<Transfer> transfers, List<Entry> entries, Predicate<Hash> isUsed) {
        BankMatching matching = new BankMatching(entries, isUsed);
        List<Transfer> ordered = transfers.stream()
                .sorted(Comparator.comparing((Transfer each) -> each.member().isEmpty())
                        .thenComparing(Transfer::date))
                .toList();
        List<Transfer> incoming =
                ordered.stream().filter(each -> each.units() > 0).toList();
        List<Transfer> outgoing = ordered.stream()
                .filter(each -> each.units() < 0)
                .sorted(Comparator.comparing(each -> !each.isReturn()))
                .toList();
        incoming.forEach(matching::byMark);
        matching.open(incoming).forEach(matching::byDate);
        matching.byHand(incoming);
        outgoing.forEach(matching::byDebit);
        Map<Address, List<Credit>> credits = matching.credits(incoming);
        matching.open(outgoing)
                .forEach(each ->
                        matching.byDeposit(each, each.member().map(credits::get).orElseGet(ArrayList::new)));
        return matching.matches;
    }

    /** The mark of a row with an id, whose end tells where such ids come from. */
    public static Hash markWithSource(Hash ofRow, Hash ofSource) {
        byte[] mark = ofRow.toArray();
        System.arraycopy(ofSource.toArray(), 0, mark, Hash.SIZE - SOURCE_BYTES, SOURCE_BYTES);
        return new Hash(Bytes.wrap(mark));
    }

    /** Without a bank's date that counts, because the money has arrived only once. */
    public static String rebookedReference(LocalDate date) {
        return REBOOKED + new BankDate(date).transferReference();
    }

    private void byMark(Transfer row) {
        Optional<Hash> used = row.marks().stream()
                .filter(marked::containsKey)
                .findFirst()
                .or(() -> row.marks().stream().filter(isUsed).findFirst());
        if (used.isEmpty()) {
            return;
        }
        Hash mark = used.get();
        // An earlier peer shows no marks.
        Optional<Entry> entry = Optional.ofNullable(marked.get(mark))
                .or(() -> equalDeposits(row)
                        .filter(each -> each.mark().isEmpty())
                        .max(Comparator.comparing(each -> isFor(row, each))));
        entry.ifPresent(this::take);
        while (marked.containsKey(next(mark))) {
            mark = next(mark);
            entry = Optional.ofNullable(marked.get(mark));
        }
        Finding finding = entry.filter(each -> row.choice() == Choice.ASSIGNED && !isFor(row, each))
                .map(each -> rest(each) <= 0 && !isReturned(each) ? Finding.TO_REBOOK : Finding.WITH_OTHER_MEMBER)
                .orElse(Finding.MARKED);
        matches.put(
                row.line(), new Match(finding, finding == Finding.TO_REBOOK ? next(mark) : mark, entry, row.units()));
    }

    private void byDate(Transfer row) {
        List<Entry> equal = equalDeposits(row)
                .filter(each -> row.member().isEmpty() || isFor(row, each))
                .toList();
        Optional<Entry> same = equal.stream()
                .filter(each -> row.choice() != Choice.ASSIGNED
                        && each.mark()
                                .filter(other ->
                                        source(other) == source(row.marks().get(0)))
                                .isEmpty())
                .findFirst();
        if (same.isPresent()) {
            offer(row, same.get());
        } else {
            match(
                    row,
                    row.member().isEmpty() ? Finding.NO_MEMBER : equal.isEmpty() ? Finding.NEW : Finding.SECOND,
                    Optional.empty(),
                    row.units());
        }
    }

    /** Offers each deposit without a bank's date for the nearest row. */
    private void byHand(List<Transfer> incoming) {
        Map<List<?>, List<Transfer>> alike = incoming.stream()
                .filter(this::isNew)
                .collect(Collectors.groupingBy(
                        row -> List.of(row.member().orElseThrow(), row.units()),
                        LinkedHashMap::new,
                        Collectors.toCollection(ArrayList::new)));
        for (Entry entry : entries) {
            // One that was taken back may be a debit that was returned.
            long units = rest(entry) > 0
                    ? rest(entry)
                    : corrections(entry)
                            .reduce((earlier, later) -> later)
                            .orElse(entry)
                            .units();
            List<Transfer> rows = alike.get(List.of(entry.member(), units));
            if (rows != null
                    && entry.is(Purpose.Kind.DEPOSIT)
                    && free.getOrDefault(entry.member(), Collections.emptySet()).contains(entry)) {
                rows.stream()
                        .filter(row -> days(entry.day(), row.date()) <= DAYS_EARLY_MAX)
                        .min(Comparator.comparing((Transfer row) -> row.choice() != Choice.SAME)
                                .thenComparingLong(row -> Math.abs(days(entry.day(), row.date()))))
                        .ifPresent(row -> {
                            rows.remove(row);
                            if (row.choice() != Choice.ASSIGNED) {
                                offer(row, entry);
                            }
                        });
            }
        }
    }

    private void offer(Transfer row, Entry entry) {
        take(entry);
        match(row, row.choice() == Choice.SAME ? Finding.SAME : Finding.MAYBE_SAME, Optional.of(entry), row.units());
    }

    /** Finds the correction or the withdrawal by which the member was debited already. */
    private void byDebit(Transfer row) {
        long paid = -row.units();
        Stream<Entry> dated = free(row.date())
                .filter(each -> isFor(row, each) || (row.member().isEmpty() && row.isReturn()))
                .filter(each -> each.units() == paid || (each.is(Purpose.Kind.CORRECTION) && each.units() < paid));
        Stream<Entry> byHand = row.member().stream()
                .flatMap(this::free)
                .filter(each -> row.choice() == Choice.SAME
                        ? each.units() <= paid
                        : each.units() == paid && Math.abs(days(row.date(), each.day())) <= DAYS_APART_MAX)
                .filter(each ->
                        each.is(Purpose.Kind.CORRECTION) ? days(row.date(), each.day()) >= -1 : !row.isReturn());
        Stream.concat(dated, byHand)
                .filter(each -> !each.is(Purpose.Kind.DEPOSIT))
                .max(Comparator.comparing((Entry each) -> each.bankDate().isPresent())
                        .thenComparingLong(Entry::units))
                .ifPresent(entry -> {
                    take(entry);
                    match(row, Finding.SAME, Optional.of(entry), entry.units());
                });
    }

    private Map<Address, List<Credit>> credits(List<Transfer> incoming) {
        Map<Address, List<Credit>> credits = new LinkedHashMap<>();
        Map<Entry, LocalDate> dates = new LinkedHashMap<>();
        for (Transfer row : incoming) {
            Match match = Objects.requireNonNull(matches.get(row.line()));
            match.entry().ifPresent(entry -> dates.put(entry, row.date()));
            row.member()
                    .filter(any -> match.entry().isEmpty())
                    .ifPresent(member -> credits.computeIfAbsent(member, any -> new ArrayList<>())
                            .add(new Credit(row.date(), row.units(), Optional.empty())));
        }
        entries.stream()
                .filter(entry -> entry.is(Purpose.Kind.DEPOSIT) && rest(entry) > 0)
                .forEach(entry -> credits.computeIfAbsent(entry.member(), any -> new ArrayList<>())
                        .add(new Credit(dates.getOrDefault(entry, entry.day()), rest(entry), Optional.of(entry))));
        return credits;
    }

    private void byDeposit(Transfer row, List<Credit> credits) {
        long paid = -row.units();
        boolean isAssigned = row.choice() == Choice.ASSIGNED;
        Optional<Credit> found = credits.stream()
                .filter(each -> each.units() == paid || (each.units() < paid && (row.isReturn() || isAssigned)))
                .filter(each -> !each.date().isAfter(row.date()) && days(each.date(), row.date()) <= DAYS_APART_MAX)
                .max(Comparator.comparingLong(Credit::units).thenComparing(Credit::date));
        if (found.isEmpty()) {
            match(
                    row,
                    row.member().isEmpty()
                            ? Finding.NO_MEMBER
                            : row.isReturn() || isAssigned ? Finding.RETURN_WITHOUT_DEPOSIT : Finding.REFUND,
                    Optional.empty(),
                    paid);
            return;
        }
        credits.remove(found.get());
        match(
                row,
                isAssigned || (row.isReturn() && found.get().units() == paid)
                        ? Finding.TO_REVERSE
                        : Finding.MAYBE_RETURN,
                found.get().entry(),
                found.get().units());
    }

    private void match(Transfer row, Finding finding, Optional<Entry> entry, long units) {
        matches.put(row.line(), new Match(finding, row.marks().get(0), entry, units));
    }

    private boolean isNew(Transfer row) {
        return List.of(Finding.NEW, Finding.SECOND)
                .contains(Objects.requireNonNull(matches.get(row.line())).finding());
    }

    private Stream<Transfer> open(List<Transfer> rows) {
        return rows.stream().filter(row -> !matches.containsKey(row.line()));
    }

    private Stream<Entry> equalDeposits(Transfer row) {
        return free(row.date()).filter(each -> each.is(Purpose.Kind.DEPOSIT) && each.units() == row.units());
    }

    private Stream<Entry> free(Object place) {
        return free.getOrDefault(place, Collections.emptySet()).stream();
    }

    private void take(Entry entry) {
        Optional.ofNullable(free.get(place(entry))).ifPresent(others -> others.remove(entry));
    }

    private long rest(Entry deposit) {
        return deposit.units() - corrections(deposit).mapToLong(Entry::units).sum();
    }

    private Stream<Entry> corrections(Entry deposit) {
        return corrections.getOrDefault(deposit.id(), List.of()).stream()
                .filter(each -> each.member().equals(deposit.member()));
    }

    private boolean isReturned(Entry deposit) {
        return corrections(deposit).anyMatch(each -> each.bankDate().isPresent());
    }

    private static Object place(Entry entry) {
        return entry.bankDate().isPresent() ? entry.day() : entry.member();
    }

    private static boolean isFor(Transfer row, Entry entry) {
        return row.member().equals(Optional.of(entry.member()));
    }

    private static int source(Hash mark) {
        return (int) mark.bytes().longAt(Hash.SIZE - Long.BYTES);
    }

    /** The mark under which a row is booked for the next member. */
    private static Hash next(Hash mark) {
        return Hash.sha256(mark.toArray());
    }

    private static long days(LocalDate from, LocalDate to) {
        return to.toEpochDay() - from.toEpochDay();
    }
}
