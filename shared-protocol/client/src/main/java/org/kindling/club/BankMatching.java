package org.kindling.club;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/**
 * Matches the transfers of a bank's file with the treasury's bookings.
 *
 * <p>Only a mark or the user's answer explains a booking. Any other one, made or begun, makes a question of each
 * row that it fits. A fork lacks the earlier bookings, so they may fit any row up to its day.
 */
public final class BankMatching {
    /** How far apart a debit and its return, or a refund and its withdrawal, may be. SEPA allows eight weeks. */
    public static final int DAYS_APART_MAX = 70;

    /** How long before the bank's date a deposit may have been booked by hand. */
    private static final int DAYS_EARLY_MAX = 14;

    /** How far the dates that two formats give one transfer may differ: less than those of weekly ones. */
    private static final int DAYS_SHIFTED_MAX = 6;

    /** The last bits of a reversal's serial count the requests that were withdrawn; the others name its row. */
    private static final int ATTEMPT_BITS = 8;

    /** The marks of rows with ids end alike if the ids have one source. */
    private static final int SOURCE_BYTES = 4;

    /** Into how many separate bookings a transfer may have been divided. */
    private static final int PARTS_MAX = 6;

    private static final String REBOOKED = "Reassigned: ";

    private final List<Entry> entries;
    private final Predicate<Hash> isUsed;
    private final LocalDate forkDay;
    private final NavigableSet<LocalDate> fileDays = new TreeSet<>();
    private final Map<Long, Integer> rowsOfAmount = new LinkedHashMap<>();
    private final Map<Hash, Long> splitSums = new LinkedHashMap<>();

    /** By the id of a deposit to several members: what its corrections have left. */
    private final Map<Hash, Long> splitRests = new LinkedHashMap<>();

    private final List<Transfer> nameless = new ArrayList<>();
    private final Map<Hash, Entry> marked = new LinkedHashMap<>();
    private final Map<Hash, List<Entry>> corrections = new LinkedHashMap<>();

    /** By the bank's date; without one, deposits by their amount and debits by their kind. */
    private final Map<Object, List<Candidate>> unexplained = new LinkedHashMap<>();

    /** By line: a deposit by hand that is the sum of this row and its neighbours, or a part of this row. */
    private final Map<Integer, Entry> sums = new LinkedHashMap<>();

    private final Set<Hash> claimed = new LinkedHashSet<>();
    private final Set<Entry> taken = new LinkedHashSet<>();
    private final Set<Entry> offered = new LinkedHashSet<>();
    private final Map<Integer, Match> matches = new LinkedHashMap<>();

    /** What the user has said of a row. */
    public enum Choice {
        NONE,
        /** It is none of the bookings that look like it. */
        NEW,
        /** It is the booking that was offered. */
        SAME,
        /** It was booked with the bank's date before a fork. */
        IMPORTED
    }

    /**
     * By what the ledger may know a row.
     *
     * @param marks a new booking gets the first
     * @param days all that the row states
     * @param amounts likewise, without signs
     */
    public record Traces(List<Hash> marks, List<LocalDate> days, List<Long> amounts) {}

    /**
     * @param units negative if the money has left the bank account
     * @param isAssigned whether the user has named the member for this line
     */
    public record Transfer(
            int line,
            LocalDate date,
            long units,
            boolean isReturn,
            Traces traces,
            Optional<Address> member,
            boolean isAssigned,
            Choice choice) {
        public List<Hash> marks() {
            return traces.marks();
        }

        private boolean takesBack() {
            return units < 0 && (isReturn || isAssigned);
        }
    }

    /**
     * A deposit to a member, or a correction or a withdrawal from one.
     *
     * @param begun its request, while that waits for signers or for its collection
     */
    public record Entry(
            Hash id,
            int part,
            Instant time,
            Address member,
            long units,
            Purpose purpose,
            Optional<Hash> corrects,
            Optional<Hash> mark,
            Optional<Request> begun) {
        public static Entry of(Request begun, Instant time) {
            return new Entry(
                    begun.id(),
                    0,
                    time,
                    begun.purpose().kind() == Purpose.Kind.DEPOSIT ? begun.payee() : begun.from(),
                    begun.amount().units(),
                    begun.purpose(),
                    begun.corrects(),
                    markOf(begun),
                    Optional.of(begun));
        }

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
        /** Its mark is used. */
        MARKED,
        /** The user assigns it to another member than the one who has it. */
        WITH_OTHER_MEMBER,
        /** The same, and that member has paid it back. */
        TO_REBOOK,
        /** A debit, or a deposit without its mark, stands for it. */
        SAME,
        MAYBE_SAME,
        NO_MEMBER,
        /** It returns a deposit; the entry is that, or the reversal that is begun. */
        TO_REVERSE,
        /** It fits a deposit, but is larger, is late, or is not called a return. */
        MAYBE_RETURN,
        RETURN_WITHOUT_DEPOSIT,
        /** Deposits of several amounts fit it, or it may return one from before a fork. */
        UNCLEAR_RETURN,
        /** Paid to a member, without a withdrawal. */
        REFUND
    }

    /**
     * @param entry the booking that it concerns; empty also for one before a fork, and for a deposit yet to be made
     * @param units how much of the transfer that is about, without a sign
     */
    public record Match(Finding finding, Hash mark, Optional<Entry> entry, long units) {}

    /** A deposit that can still be returned. */
    private record Credit(LocalDate date, long units, Optional<Entry> entry, boolean isInherited) {}

    /** @param units of a deposit by hand also what its corrections have left */
    private record Candidate(Entry entry, LocalDate day, boolean isDated, long units) {}

    private BankMatching(List<Entry> entries, Predicate<Hash> isUsed, LocalDate forkDay) {
        this.forkDay = forkDay;
        this.entries = entries;
        this.isUsed = isUsed;
        for (Entry entry : entries) {
            entry.mark().ifPresent(mark -> marked.merge(mark, entry, (one, other) -> isMade(one) ? one : other));
            entry.corrects().ifPresent(id -> listAt(corrections, id).add(entry));
        }
        entries.stream()
                .filter(entry -> !entry.purpose().reference().startsWith(REBOOKED))
                .forEach(this::index);
        indexSplitDeposits();
    }

    /**
     * The match of each line.
     *
     * @param entries oldest first
     * @param isUsed whether a mark that no entry shows is booked
     * @param forkDay {@link LocalDate#MIN} unless the network is a fork
     */
    public static Map<Integer, Match> of(
            List<Transfer> transfers, List<Entry> entries, Predicate<Hash> isUsed, LocalDate forkDay) {
        BankMatching matching = new BankMatching(entries, isUsed, forkDay);
        transfers.forEach(row -> matching.fileDays.add(row.date()));

        List<Transfer> moving =
                transfers.stream().filter(row -> row.units() != 0).toList();
        moving.forEach(matching::byMark);
        matching.open(moving).forEach(row -> matching.rowsOfAmount.merge(row.units(), 1, Integer::sum));
        matching.dropExplained();
        matching.open(moving)
                .filter(row -> row.choice() == Choice.IMPORTED && matching.precedesFork(row))
                .forEach(row -> matching.match(row, Finding.SAME, Optional.empty(), Math.abs(row.units())));
        // The latest row fits the fewest bookings by hand, so it chooses first.
        List<Transfer> rows = matching.open(moving)
                .sorted(Comparator.comparing(Transfer::date).reversed())
                .toList();
        entries.forEach(entry -> matching.findParts(entry, rows));
        matching.findWholes(rows);
        matching.byAnswer(
                rows.stream().filter(row -> row.choice() == Choice.SAME).toList());
        matching.open(rows)
                .filter(row -> row.choice() == Choice.NONE && row.units() < 0)
                .forEach(matching::byOwnDebit);
        matching.open(rows).filter(row -> row.choice() == Choice.NONE).forEach(matching::ask);
        matching.open(rows)
                .filter(row -> row.choice() == Choice.NONE && row.member().isPresent())
                .forEach(row -> matching.bySumOrFork(row, Finding.MAYBE_SAME));
        matching.open(rows)
                .filter(row -> row.member().isEmpty() || row.units() > 0)
                .forEach(row -> matching.match(
                        row, row.member().isEmpty() ? Finding.NO_MEMBER : Finding.NEW, Optional.empty(), row.units()));
        matching.byDeposits(moving);
        return matching.matches;
    }

    /** A reversal whose serial names the row with this mark. The rules prescribe the mark of the request itself. */
    public static Request forRow(Request reversal, Hash mark, Function<Request, Progress> state) {
        for (long serial = Acts.serial(mark) >> ATTEMPT_BITS << ATTEMPT_BITS; ; serial++) {
            Request request = new Request(
                    reversal.payer(),
                    reversal.payee(),
                    reversal.amount(),
                    reversal.purpose(),
                    reversal.schedule(),
                    serial,
                    reversal.corrects(),
                    reversal.once());
            Progress progress = state.apply(request);
            if (progress.equals(Progress.NONE) || progress.isAlive()) {
                return request;
            }
        }
    }

    /** The mark of the {@link Entry} for a request. */
    public static Optional<Hash> markOf(Request request) {
        return Charge.reversedKind(request).isPresent() && request.serial() >> ATTEMPT_BITS > 0
                ? Optional.of(ofSerial(request.serial()))
                : request.once().filter(any -> request.purpose().kind() == Purpose.Kind.DEPOSIT);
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

    private void index(Entry entry) {
        boolean isDated = entry.bankDate().isPresent();
        if (isDated || !entry.is(Purpose.Kind.DEPOSIT)) {
            listAt(unexplained, isDated ? entry.day() : entry.purpose().kind())
                    .add(new Candidate(entry, entry.day(), isDated, entry.units()));
            return;
        }
        // It may have been mistyped, corrected, and then returned.
        long units = entry.units();
        listAt(unexplained, units).add(new Candidate(entry, entry.day(), false, units));
        for (Entry correction : corrections(entry).toList()) {
            units -= correction.units();
            listAt(unexplained, units).add(new Candidate(entry, entry.day(), false, units));
        }
    }

    /** One booking by hand may divide a transfer among several members. */
    private void indexSplitDeposits() {
        Map<Hash, List<Entry>> byBooking = new LinkedHashMap<>();
        entries.stream()
                .filter(each -> each.is(Purpose.Kind.DEPOSIT) && each.bankDate().isEmpty())
                .forEach(each -> listAt(byBooking, each.id()).add(each));
        byBooking.values().stream().filter(parts -> parts.size() > 1).forEach(parts -> {
            long sum = parts.stream().mapToLong(Entry::units).sum();
            splitSums.put(parts.get(0).id(), sum);
            List<Entry> back = corrections.getOrDefault(parts.get(0).id(), List.of());
            boolean isBack = back.stream()
                            .filter(BankMatching::isMade)
                            .mapToLong(Entry::units)
                            .sum()
                    == sum;
            for (int at = 0; at <= back.size(); at++) {
                long left =
                        sum - back.stream().limit(at).mapToLong(Entry::units).sum();
                splitRests.put(parts.get(0).id(), left);
                parts.forEach(each -> listAt(unexplained, left).add(new Candidate(each, each.day(), false, left)));
                back.stream()
                        .skip(at)
                        .filter(any -> isBack)
                        .forEach(each -> listAt(unexplained, Purpose.Kind.CORRECTION)
                                .add(new Candidate(each, each.day(), false, left)));
            }
        });
    }

    private void dropExplained() {
        unexplained
                .values()
                .forEach(all -> all.removeIf(each -> taken.contains(each.entry())
                        || each.entry().mark().filter(claimed::contains).isPresent()));
    }

    private void byMark(Transfer row) {
        if (row.units() > 0) {
            Stream.concat(
                            row.marks().stream().filter(marked::containsKey),
                            row.marks().stream().filter(isUsed))
                    .findFirst()
                    .ifPresent(mark -> markedDeposit(row, mark));
            return;
        }
        row.marks().stream()
                .map(mark -> ofSerial(Acts.serial(mark)))
                .filter(marked::containsKey)
                .findFirst()
                .map(marked::get)
                .ifPresent(entry -> {
                    claimed.add(entry.mark().orElseThrow());
                    boolean agrees = isFor(row, entry)
                            && (row.isAssigned() || (row.isReturn() && entry.units() == -row.units()));
                    match(
                            row,
                            !isMade(entry) && agrees ? Finding.TO_REVERSE : Finding.SAME,
                            Optional.of(entry),
                            entry.units());
                });
    }

    private void markedDeposit(Transfer row, Hash first) {
        claimed.add(first);
        Hash mark = first;
        while (made(next(mark)).isPresent()) {
            mark = next(mark);
        }
        // An earlier peer shows no marks.
        Optional<Entry> entry = marked.containsKey(mark)
                ? made(mark)
                : best(
                                row,
                                each -> isExact(row, each)
                                        && isFree(each)
                                        && each.entry().mark().isEmpty())
                        .map(Candidate::entry);
        entry.ifPresent(taken::add);
        Finding finding = entry.filter(each -> row.isAssigned() && !isFor(row, each))
                .map(each -> isPaidBack(each) ? Finding.TO_REBOOK : Finding.WITH_OTHER_MEMBER)
                .orElse(Finding.MARKED);
        matches.put(
                row.line(),
                new Match(
                        finding,
                        finding == Finding.TO_REBOOK ? next(mark) : mark,
                        entry,
                        entry.map(Entry::units).orElse(row.units())));
    }

    /** Notes the consecutive transfers of a member that add up to a deposit by hand. */
    private void findParts(Entry entry, List<Transfer> rows) {
        if (!entry.is(Purpose.Kind.DEPOSIT) || entry.bankDate().isPresent() || isPaidBack(entry)) {
            return;
        }
        List<Transfer> own = rows.stream()
                .filter(row -> row.units() > 0 && isFor(row, entry) && days(entry.day(), row.date()) <= DAYS_EARLY_MAX)
                .toList();
        long sum = 0;
        for (int first = 0, last = 0; last < own.size(); last++) {
            sum += own.get(last).units();
            while (sum > entry.units()) {
                sum -= own.get(first++).units();
            }
            if (sum == entry.units() && first < last) {
                own.subList(first, last + 1).forEach(row -> sums.put(row.line(), entry));
            }
        }
    }

    /** With two signatures or private debts, each part of a divided transfer is a booking of its own. */
    private void findWholes(List<Transfer> rows) {
        List<Entry> byHand = entries.stream()
                .filter(each -> each.is(Purpose.Kind.DEPOSIT) && each.bankDate().isEmpty())
                .filter(each -> !each.purpose().reference().startsWith(REBOOKED))
                .toList();
        Map<List<Object>, List<Entry>> byMemberAndSum = new LinkedHashMap<>();
        for (int first = 0; first < byHand.size(); first++) {
            for (int end = first + 2; end <= Math.min(first + PARTS_MAX, byHand.size()); end++) {
                List<Entry> parts = byHand.subList(first, end);
                if (Math.abs(days(parts.get(0).day(), byHand.get(end - 1).day())) > 1) {
                    break;
                }
                noteWhole(parts);
                for (long sum : List.of(
                        parts.stream().mapToLong(Entry::units).sum(),
                        parts.stream().mapToLong(this::rest).sum())) {
                    parts.forEach(each ->
                            listAt(byMemberAndSum, List.of(each.member(), sum)).add(each));
                }
            }
        }
        rows.forEach(row -> row.member().stream()
                .flatMap(member -> byMemberAndSum.getOrDefault(List.of(member, row.units()), List.of()).stream())
                .filter(each -> rest(each) < row.units() && days(each.day(), row.date()) <= DAYS_EARLY_MAX)
                .findFirst()
                .ifPresent(each -> sums.putIfAbsent(row.line(), each)));
    }

    /** A return of their sum is not one of a single part with a fee. */
    private void noteWhole(List<Entry> parts) {
        if (parts.stream().anyMatch(each -> splitRests.containsKey(each.id()))) {
            return;
        }
        long sum = parts.stream().mapToLong(Entry::units).sum();
        parts.forEach(each -> splitSums.merge(each.id(), sum, Math::min));
        if (parts.stream().allMatch(this::isPaidBack)) {
            parts.stream()
                    .flatMap(this::corrections)
                    .forEach(each -> listAt(unexplained, Purpose.Kind.CORRECTION)
                            .add(new Candidate(each, each.day(), false, sum)));
        }
    }

    private void bySumOrFork(Transfer row, Finding finding) {
        if (sums.containsKey(row.line()) || precedesFork(row)) {
            match(row, finding, Optional.ofNullable(sums.get(row.line())), Math.abs(row.units()));
        }
    }

    private boolean precedesFork(Transfer row) {
        return !row.date().minusDays(row.units() > 0 ? DAYS_EARLY_MAX : 0).isAfter(forkDay);
    }

    /** The answers do not name their bookings, so they explain them only if no others fit. */
    private void byAnswer(List<Transfer> same) {
        same.forEach(row -> take(row, each -> isFor(row, each.entry()) && isExact(row, each)));
        open(same).forEach(row -> take(row, each -> isFor(row, each.entry())));
        open(same).forEach(row -> bySumOrFork(row, Finding.SAME));
        open(same).forEach(row -> take(row, each -> isLikely(row, each)));
        open(same).forEach(row -> take(row, each -> row.units() > 0));
        open(same).forEach(row -> match(row, Finding.NO_MEMBER, Optional.empty(), 0));
        if (same.stream()
                .allMatch(row -> !precedesFork(row)
                        && !sums.containsKey(row.line())
                        && best(row, each -> isFree(each) && isLikely(row, each))
                                .isEmpty())) {
            dropExplained();
        }
    }

    /** That books nothing, and explains nothing for other rows. A correction without a date may have any cause. */
    private void byOwnDebit(Transfer row) {
        take(
                row,
                each -> isOwnDebit(row, each)
                        && (each.entry().is(Purpose.Kind.CORRECTION) ? each.isDated() : !row.isReturn()));
    }

    /** Whether the member was debited this amount by hand. */
    private static boolean isOwnDebit(Transfer row, Candidate booking) {
        return isFor(row, booking.entry())
                && booking.entry().mark().isEmpty()
                && booking.units() == -row.units()
                && Math.abs(days(row.date(), booking.day())) <= (booking.isDated() ? 0 : DAYS_APART_MAX);
    }

    /** Rationale: where all pay the same dues, one payment in cash would make a question of every row. */
    private boolean isLikely(Transfer row, Candidate booking) {
        boolean isRare = row.units() > 0 && rowsOfAmount.getOrDefault(row.units(), 0) == 1;
        boolean isNear = Math.abs(days(row.date(), booking.day())) <= DAYS_SHIFTED_MAX;
        return booking.isDated() || isFor(row, booking.entry()) || ((isRare || isNear) && !isPaidBack(booking.entry()));
    }

    private void take(Transfer row, Predicate<Candidate> condition) {
        best(row, condition.and(this::isFree)).ifPresent(found -> {
            taken.add(found.entry());
            match(row, Finding.SAME, Optional.of(found.entry()), found.units());
        });
    }

    private void ask(Transfer row) {
        boolean wouldBook = row.member().isPresent() && (row.units() > 0 || row.takesBack());
        best(
                        row,
                        each -> wouldBook
                                ? isLikely(row, each)
                                : isFree(each) && (isExact(row, each) || isOwnDebit(row, each)))
                .ifPresent(found -> {
                    offered.add(found.entry());
                    match(row, Finding.MAYBE_SAME, Optional.of(found.entry()), found.units());
                });
    }

    /** The likeliest unexplained booking that fits a row. */
    private Optional<Candidate> best(Transfer row, Predicate<Candidate> condition) {
        Stream<LocalDate> days = Stream.concat(
                row.traces().days().stream(),
                row.date().minusDays(DAYS_EARLY_MAX).datesUntil(row.date().plusDays(DAYS_EARLY_MAX + 1)));
        return Stream.<Object>concat(
                        days.distinct(), Stream.of(row.units(), Purpose.Kind.CORRECTION, Purpose.Kind.WITHDRAWAL))
                .flatMap(place -> unexplained.getOrDefault(place, List.of()).stream())
                .filter(each -> fitsAmount(row, each) && fitsDay(row, each) && !hasOtherId(row, each.entry()))
                .filter(each -> row.choice() != Choice.SAME
                        || each.entry()
                                .corrects()
                                .map(splitRests::get)
                                .filter(left -> left > 0 && left + each.units() <= -row.units())
                                .isEmpty())
                .filter(condition)
                .max(Comparator.comparing((Candidate each) -> isFor(row, each.entry()))
                        .thenComparing(each -> isExact(row, each))
                        .thenComparingLong(Candidate::units)
                        .thenComparing(each -> isFree(each) && !offered.contains(each.entry()))
                        .thenComparingLong(each -> -Math.abs(days(row.date(), each.day()))));
    }

    private static boolean fitsAmount(Transfer row, Candidate booking) {
        if (booking.entry().is(Purpose.Kind.DEPOSIT)) {
            return row.units() > 0 && row.traces().amounts().contains(booking.units());
        }
        // A return may include a fee.
        return booking.entry().is(Purpose.Kind.CORRECTION) || row.choice() == Choice.SAME
                ? booking.units() <= -row.units()
                : booking.units() == -row.units();
    }

    private boolean fitsDay(Transfer row, Candidate booking) {
        if (booking.isDated()) {
            // A file that covers the day of a booking has its row somewhere.
            return row.traces().days().contains(booking.day())
                    || (isFor(row, booking.entry())
                            && (Math.abs(days(row.date(), booking.day())) <= DAYS_SHIFTED_MAX
                                    || (fileDays.floor(booking.day()) != null
                                            && fileDays.ceiling(booking.day()) != null)));
        }
        long early = days(booking.day(), row.date());
        if (booking.entry().is(Purpose.Kind.WITHDRAWAL) && !row.isReturn()) {
            return early <= DAYS_APART_MAX;
        }
        return early <= (row.units() > 0 ? DAYS_EARLY_MAX : 1);
    }

    private static boolean hasOtherId(Transfer row, Entry entry) {
        return entry.mark()
                .filter(mark -> source(mark) == source(row.marks().get(0)))
                .isPresent();
    }

    private static boolean isExact(Transfer row, Candidate booking) {
        return booking.isDated() && booking.day().equals(row.date()) && booking.units() == Math.abs(row.units());
    }

    /** Finds what the remaining outgoing rows return, first for those that leave no doubt. */
    private void byDeposits(List<Transfer> transfers) {
        Map<Address, List<Credit>> credits =
                credits(transfers.stream().filter(row -> row.units() > 0).toList());
        List<Transfer> rows = open(transfers)
                .sorted(Comparator.comparing((Transfer row) -> !row.takesBack()).thenComparing(Transfer::date))
                .toList();
        for (boolean mustBeClear : List.of(true, false)) {
            open(rows).forEach(row -> byDeposit(row, credits, mustBeClear));
        }
        open(rows)
                .forEach(row -> match(
                        row,
                        row.takesBack() ? Finding.RETURN_WITHOUT_DEPOSIT : Finding.REFUND,
                        Optional.empty(),
                        -row.units()));
    }

    private Map<Address, List<Credit>> credits(List<Transfer> incoming) {
        Map<Address, List<Credit>> credits = new LinkedHashMap<>();
        Map<Entry, LocalDate> dates = new LinkedHashMap<>();
        for (Transfer row : incoming) {
            Match match = Objects.requireNonNull(matches.get(row.line()));
            if (row.member().isEmpty() && match.entry().isEmpty()) {
                nameless.add(row);
            }
            match.entry()
                    .filter(any -> match.finding() != Finding.MAYBE_SAME)
                    .ifPresent(entry -> dates.put(entry, row.date()));
            row.member()
                    .filter(any -> match.entry().isEmpty() && !marked.containsKey(match.mark()))
                    .ifPresent(member -> listAt(credits, member)
                            .add(new Credit(
                                    row.date(), row.units(), Optional.empty(), match.finding() != Finding.NEW)));
        }
        entries.stream()
                .filter(entry -> entry.is(Purpose.Kind.DEPOSIT) && rest(entry) > 0)
                .forEach(entry -> listAt(credits, entry.member())
                        .add(new Credit(
                                dates.getOrDefault(entry, entry.day()),
                                rest(entry),
                                Optional.of(entry).filter(BankMatching::isMade),
                                false)));
        return credits;
    }

    private void byDeposit(Transfer row, Map<Address, List<Credit>> all, boolean mustBeClear) {
        List<Credit> credits = listAt(all, row.member().orElseThrow());
        Predicate<Credit> isLike =
                each -> each.units() == -row.units() && days(each.date(), row.date()) <= DAYS_APART_MAX;
        List<Credit> fitting = credits.stream()
                .filter(each -> each.units() <= -row.units() && !each.date().isAfter(row.date()))
                .filter(mustBeClear ? isLike.and(any -> row.takesBack()) : isLike.or(any -> row.takesBack()))
                .toList();
        // With a fee, the deposit is recent and the larger part.
        List<Credit> likely = fitting.stream()
                .filter(each -> each.units() == -row.units()
                        || (2 * each.units() > -row.units() && days(each.date(), row.date()) <= DAYS_APART_MAX))
                .toList();
        List<Credit> meant = likely.isEmpty() ? fitting : likely;
        Optional<Credit> latest = meant.stream().max(Comparator.comparing(Credit::date));
        boolean mayBeInherited = !mustBeClear
                && row.takesBack()
                && (latest.isEmpty() ? forkDay.isAfter(LocalDate.MIN) : days(forkDay, row.date()) <= DAYS_APART_MAX);
        if (mayBeInherited
                || (row.takesBack()
                        && credits.stream()
                                .anyMatch(each -> !each.date().isAfter(row.date())
                                        && days(each.date(), row.date()) <= DAYS_APART_MAX
                                        && each.entry()
                                                .map(entry -> splitRests.get(entry.id()))
                                                .filter(left -> left > each.units()
                                                        && (mustBeClear ? left == -row.units() : left <= -row.units()))
                                                .isPresent()))
                || latest.filter(Credit::isInherited).isPresent()
                || latest.flatMap(Credit::entry)
                        .map(each -> splitSums.get(each.id()))
                        .filter(sum -> sum <= -row.units())
                        .isPresent()
                || meant.stream().map(Credit::units).distinct().count() > 1) {
            match(row, Finding.UNCLEAR_RETURN, Optional.empty(), -row.units());
            return;
        }
        latest.ifPresent(found -> {
            credits.remove(found);
            // The debit of this payer may have been assigned to another member, such as a child.
            boolean isClear = mustBeClear
                    && nameless.stream()
                            .noneMatch(other -> other.units() == -row.units()
                                    && !other.date().isAfter(row.date())
                                    && days(other.date(), row.date()) <= DAYS_APART_MAX)
                    && all.entrySet().stream()
                            .filter(other -> !row.member().orElseThrow().equals(other.getKey()))
                            .flatMap(other -> other.getValue().stream())
                            .noneMatch(isLike.and(other -> !other.date().isAfter(row.date())));
            match(
                    row,
                    isClear || row.isAssigned() ? Finding.TO_REVERSE : Finding.MAYBE_RETURN,
                    found.entry(),
                    found.units());
        });
    }

    private void match(Transfer row, Finding finding, Optional<Entry> entry, long units) {
        matches.put(row.line(), new Match(finding, row.marks().get(0), entry, units));
    }

    private Stream<Transfer> open(List<Transfer> rows) {
        return rows.stream().filter(row -> !matches.containsKey(row.line()));
    }

    private boolean isFree(Candidate booking) {
        return !taken.contains(booking.entry());
    }

    private Optional<Entry> made(Hash mark) {
        return Optional.ofNullable(marked.get(mark)).filter(BankMatching::isMade);
    }

    private long rest(Entry deposit) {
        return deposit.units() - corrections(deposit).mapToLong(Entry::units).sum();
    }

    private Stream<Entry> corrections(Entry deposit) {
        return corrections.getOrDefault(deposit.id(), List.of()).stream()
                .filter(each -> each.member().equals(deposit.member()));
    }

    /** To the treasury, and not by the bank. */
    private boolean isPaidBack(Entry deposit) {
        return rest(deposit) <= 0
                && corrections(deposit)
                        .allMatch(each -> isMade(each) && each.bankDate().isEmpty());
    }

    private static boolean isMade(Entry entry) {
        return entry.begun().isEmpty();
    }

    private static <K, V> List<V> listAt(Map<K, List<V>> lists, K key) {
        return lists.computeIfAbsent(key, any -> new ArrayList<>());
    }

    private static Hash ofSerial(long serial) {
        return Hash.sha256(
                ByteBuffer.allocate(Long.BYTES).putLong(serial >> ATTEMPT_BITS).array());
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
