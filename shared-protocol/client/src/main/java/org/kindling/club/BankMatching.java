package org.kindling.club;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.StatementAnswer;
import org.kindling.club.BankAnswer.Choice;
import org.kindling.club.BankBook.Item;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;

/**
 * Reconciles the transfers of a bank's file with the treasury's bookings.
 *
 * <p>A row moves money only if no unexplained booking {@link #couldBe could be} it, or if the user calls it new. Only a
 * mark or an answer explains a booking, unit by unit. So if a transfer was booked before, that booking is either
 * explained by this very row, which then books nothing, or it is unexplained and holds the row back. Similar amounts
 * and names only choose what a question offers.
 */
public final class BankMatching {
    /** How far apart a debit and its return may be. SEPA allows eight weeks. */
    public static final int DAYS_APART_MAX = 70;

    /** In place of a booking: the rest of the row is the bank's fee. */
    public static final String FEE = "fee";

    /** In place of the bookings of a row: they were made by hand before the fork. */
    public static final String FORK = "fork";

    /** In place of names: the bookings by hand that the file asks about. */
    public static final String ALL = "all";

    /** How long before the bank's date a transfer may have been booked by hand, for any member and amount. */
    private static final int DAYS_EARLY_MAX = 31;

    /** How far the dates that two formats give one transfer may differ: less than those of weekly ones. */
    static final int DAYS_SHIFTED_MAX = 6;

    /** The same if the file covers the day of a booked row, and lacks its mark. */
    private static final int DAYS_MISSING_MAX = 14;

    /** The marks of rows with ids end alike if the ids have one source. */
    private static final int SOURCE_BYTES = 4;

    /** How many additions may go into the search for a sum. */
    private static final int ADDITIONS_MAX = 20_000;

    private final Ledger ledger;
    private final Wish wish;
    private final Map<List<Long>, Boolean> sums = new LinkedHashMap<>();
    private final BankBook book;
    private final List<Transfer> rows;
    private final NavigableSet<LocalDate> fileDays = new TreeSet<>();
    private final NavigableMap<LocalDate, List<Item>> bookedRows = new TreeMap<>();
    private final Map<LocalDate, Long> bookedSums = new TreeMap<>();
    private final Map<LocalDate, Long> rowSums = new TreeMap<>();
    private final List<Item> byHand = new ArrayList<>();
    private final Set<Item> offered = new LinkedHashSet<>();
    private final Map<Integer, Match> matches = new LinkedHashMap<>();
    private final Map<Integer, Item> ownBookings = new LinkedHashMap<>();
    private final List<BankAnswer> answers = new ArrayList<>();

    /**
     * @param entries oldest first, and then those that are begun
     * @param isUsed whether a mark that no entry shows is booked
     * @param forkDay {@link LocalDate#MIN} unless the network is a fork, which lacks the earlier entries and answers
     */
    public record Ledger(
            List<BankEntry> entries, List<BankAnswer> answers, Predicate<Hash> isUsed, LocalDate forkDay) {}

    /**
     * @param notBank names of bookings by hand whose rest is in no row of any file
     * @param notHere the same for this file only, and of imported rows too
     * @param offset names of bookings whose offset moves to the journal of this file
     * @param isStrict false for a script of a34d8bc, whose deposits wait only for bookings that add up to them
     */
    public record Wish(List<String> notBank, List<String> notHere, List<String> offset, boolean isStrict) {
        public static final Wish STRICT = new Wish(List.of(), List.of(), List.of(), /* isStrict= */ true);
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
     * @param named the member that the bank names, who may pay for another
     * @param isAssigned whether the user has chosen the member for this line
     */
    public record Party(Optional<Address> member, Optional<Address> named, boolean isAssigned) {}

    /** @param bookings that the row is; none for the only offer */
    public record Reply(Choice choice, List<String> bookings) {
        public static final Reply NONE = new Reply(Choice.NONE, List.of());
    }

    /** @param units negative if the money has left the bank account */
    public record Transfer(
            int line, LocalDate date, long units, boolean isReturn, Traces traces, Party party, Reply reply) {
        public Optional<Address> member() {
            return party.member();
        }

        Hash mark() {
            return traces.marks().get(0);
        }

        boolean is(Choice choice) {
            return reply.choice() == choice;
        }

        /** Positive if the day is earlier. */
        long daysAfter(LocalDate day) {
            return date.toEpochDay() - day.toEpochDay();
        }
    }

    public enum Finding {
        NEW,
        /** Its mark is used. */
        MARKED,
        /** A member has it who, by an assignment or an answer, should not have it, or not twice. */
        WITH_OTHER_MEMBER,
        /** Its member has paid it back, and the user calls it new or assigns it to another. */
        TO_REBOOK,
        /** A debit, or bookings without its mark, stand for it. */
        SAME,
        /** An import has booked it before the fork, in other words. */
        IMPORTED,
        IGNORED,
        /** Its deposit was corrected by hand; the names are those of the corrections. */
        TAKEN_BACK,
        /** The same, and nothing is left of it. */
        PAID_BACK,
        /** The same, and an unexplained booking could stand in its place. */
        REPLACED,
        /** Unexplained bookings add up to it; without any, it may be from before the fork. */
        MAYBE_SAME,
        /** An unexplained booking could be it, or a part of it. */
        WAITS,
        /** The same for a row that is begun. */
        CONTESTED,
        NO_MEMBER,
        /** It returns a deposit; the share is that, or the reversal that is begun. */
        TO_REVERSE,
        /** It fits a deposit, but is larger, is late, is not called a return, or may be another member's. */
        MAYBE_RETURN,
        RETURN_WITHOUT_DEPOSIT,
        /** The import cannot tell or reverse its deposit; the shares are the parts of the only one that fits. */
        UNCLEAR_RETURN,
        /** Paid to a member, without a withdrawal. */
        REFUND
    }

    /** @param isInBank whether the club's journal has these units in the bank account, and not as cash */
    public record Share(BankEntry entry, long units, boolean isInBank) {
        public static long sum(List<Share> shares) {
            return shares.stream().mapToLong(Share::units).sum();
        }
    }

    /**
     * @param shares that it concerns; none also before a fork, and of a deposit yet to be made
     * @param units how much of the transfer that is about, without a sign
     * @param names of the bookings in a question; if it is inherited, of the corrections that may have taken it back
     */
    public record Match(Finding finding, Hash mark, List<Share> shares, long units, List<String> names) {
        public Optional<BankEntry> entry() {
            return shares.stream().findFirst().map(Share::entry);
        }

        /** Whether it is booked, although the ledger shows no booking, as after a fork. */
        public boolean isInherited() {
            return shares.isEmpty()
                    && List.of(Finding.MARKED, Finding.SAME, Finding.IMPORTED).contains(finding);
        }

        public boolean isBegun() {
            return shares.stream().anyMatch(share -> share.entry().begun().isPresent());
        }
    }

    /**
     * @param matches by line
     * @param unexplained the bookings by hand that could be a row of the file
     * @param notBank those that this run declares to be no rows
     * @param answers that the ledger lacks
     */
    public record Result(
            Map<Integer, Match> matches,
            List<Share> unexplained,
            List<Share> notBank,
            List<BankAnswer> answers,
            BankBalance balance) {}

    private BankMatching(List<Transfer> transfers, Ledger ledger, Wish wish) {
        this.ledger = ledger;
        this.wish = wish;
        this.rows = transfers.stream().filter(row -> row.units() != 0).toList();
        Map<Hash, BankAnswer> latest = new LinkedHashMap<>();
        ledger.answers().forEach(answer -> latest.put(answer.subject(), answer));
        for (Transfer row : rows) {
            fileDays.add(row.date());
            find(row, latest::get)
                    .filter(old -> cancels(row, old))
                    .ifPresent(old -> answers.add(BankAnswer.of(Choice.NEW, old.subject())));
        }
        this.book = new BankBook(
                ledger.entries(),
                Stream.concat(ledger.answers().stream(), answers.stream()).toList());
        for (Item item : book.named.values()) {
            (item.isByHand() ? byHand : bookedRows.computeIfAbsent(item.day, any -> new ArrayList<>())).add(item);
        }
    }

    /** @throws IllegalArgumentException if an answer does not fit the ledger */
    public static Result of(List<Transfer> transfers, Ledger ledger, Wish wish) {
        return new BankMatching(transfers, ledger, wish).result(wish.notBank(), wish.notHere());
    }

    /** The imported row with its amount that a deposit most likely repeats. The next import asks about any other. */
    public static Optional<BankEntry> importedLike(Payload.Booking deposit, List<BankEntry> entries) {
        BankBook book = new BankBook(entries, List.of());
        Predicate<BankEntry> isOwn =
                row -> deposit.payments().stream().anyMatch(paid -> paid.to().equals(row.member()));
        Optional<BankDate> date =
                BankDate.of(StatementAnswer.Kind.DEPOSIT, deposit.purpose().reference());
        return entries.stream()
                .filter(row ->
                        row.isImported() && book.rest(row) > 0 && !row.mark().equals(deposit.once()))
                .filter(row -> row.units() == deposit.units().units()
                        || deposit.payments().stream()
                                .anyMatch(paid -> paid.amount().units() == row.units()))
                .filter(row -> date.isEmpty()
                        || isOwn.test(row)
                                && Math.abs(ChronoUnit.DAYS.between(
                                                row.day(), date.get().day()))
                                        <= DAYS_SHIFTED_MAX)
                .max(Comparator.comparing(isOwn::test).thenComparing(BankEntry::day));
    }

    /** The mark of a row with an id, whose end tells that id and where such ids come from. */
    public static Hash markWithSource(Hash ofRow, Hash ofId, Hash ofSource) {
        byte[] mark = ofRow.toArray();
        System.arraycopy(ofId.toArray(), 0, mark, Hash.SIZE - Long.BYTES, Long.BYTES - SOURCE_BYTES);
        System.arraycopy(ofSource.toArray(), 0, mark, Hash.SIZE - SOURCE_BYTES, SOURCE_BYTES);
        return new Hash(Bytes.wrap(mark));
    }

    private Result result(List<String> notBank, List<String> notHere) {
        rows.forEach(this::byMark);
        open().forEach(row -> find(row, book.answers::get).ifPresent(answer -> claim(row, answer)));
        List<Item> elsewhere = chosen(notHere);
        bookedRows.values().forEach(items -> items.removeIf(item -> !item.isUnexplained() || elsewhere.contains(item)));
        bookedRows.forEach((day, items) ->
                bookedSums.put(day, sum(items, item -> item.entry().units() > 0 ? item.open : 0)));
        open().filter(row -> row.units() > 0).forEach(row -> rowSums.merge(row.date(), row.units(), Long::sum));
        List<Transfer> unbooked = open().filter(row -> row.member().isPresent() || row.is(Choice.SAME))
                .toList();
        open().filter(row -> !row.reply().bookings().isEmpty()).forEach(this::byReply);
        open().forEach(this::byReply);
        byHand.removeAll(chosen(notHere));
        List<Share> settled = settle(notBank, unbooked);
        rows.stream().filter(row -> matches.containsKey(row.line())).forEach(this::checkCredit);
        List<Item> strays = book.strayMistakes();
        rows.stream()
                .filter(this::precedesFork)
                .forEach(row -> checkInherited(row, row.units() > 0 ? strays : List.of()));
        byHand.removeIf(item -> notHere.contains(ALL) || !item.isUnexplained());
        List<Transfer> incoming = open().filter(row -> row.units() > 0).toList();
        rows.stream().filter(row -> !row.is(Choice.NEW)).forEach(row -> holdBack(row, incoming));
        open().filter(row -> row.member().isEmpty()).forEach(row -> match(row, Finding.NO_MEMBER, List.of()));
        open().filter(row -> row.units() > 0).forEach(row -> match(row, Finding.NEW, List.of()));
        new BankReturns(book, ledger.forkDay(), matches).match(rows);
        rows.forEach(this::rememberPayer);
        List<Share> unexplained =
                asked().flatMap(item -> item.part(item.open).stream()).toList();
        return new Result(matches, unexplained, settled, answers, BankBalance.of(rows, matches, book, tied(), wish));
    }

    /** The names of the bookings that a mark or an answer, also a replaced one, has tied to a row. */
    private Map<String, Hash> tied() {
        Set<Hash> marks = new LinkedHashSet<>();
        rows.forEach(row -> marks.addAll(row.traces().marks()));
        Map<String, Hash> names = new LinkedHashMap<>();
        rows.forEach(row ->
                Optional.ofNullable(ownBookings.get(row.line())).ifPresent(item -> names.put(item.name, row.mark())));
        Stream.concat(ledger.answers().stream(), answers.stream())
                .filter(answer -> marks.contains(answer.subject()))
                .forEach(answer -> answer.parts().keySet().forEach(name -> names.putIfAbsent(name, answer.subject())));
        wish.offset().forEach(name -> names.putIfAbsent(named(name).name, fileOf(rows)));
        return names;
    }

    static Hash fileOf(List<Transfer> rows) {
        return Hash.sha256(rows.stream()
                .map(row -> row.mark().hex())
                .sorted()
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
    }

    /** {@link #ALL} counts once for a file, and for unbooked rows, so that a repetition takes no later booking. */
    private List<Share> settle(List<String> names, List<Transfer> unbooked) {
        Hash file = fileOf(rows);
        boolean takesAll = names.contains(ALL) && !book.answers.containsKey(file);
        List<Item> items = Stream.concat(
                        chosen(names).stream(),
                        byHand.stream()
                                .filter(item -> takesAll && unbooked.stream().anyMatch(row -> couldBe(item, row))))
                .filter(item -> item.isUnexplained() && !item.isDisowned)
                .distinct()
                .toList();
        Map<String, Long> rests = new TreeMap<>();
        items.forEach(item -> rests.put(item.name, item.open));
        if (!items.isEmpty()) {
            Hash subject = takesAll ? file : Hash.sha256(rests.toString().getBytes(StandardCharsets.UTF_8));
            remember(new BankAnswer(Choice.NOT_BANK, subject, LocalDate.EPOCH, rests));
        }
        return items.stream().flatMap(item -> item.part(item.open).stream()).toList();
    }

    /** However a row came by its bookings, it stays open unless the right members hold its units, and only once. */
    private void checkCredit(Transfer row) {
        Item own = ownBookings.get(row.line());
        List<Share> answered = matchOf(row).shares();
        if (own != null && !own.isDisowned && own.open > book.paidBack(own.entry())) {
            boolean isReturned = book.rest(own.entry()) == 0;
            if (!book.isPaidBack(answered) && !(isReturned && answered.isEmpty())) {
                match(
                        row,
                        Finding.WITH_OTHER_MEMBER,
                        isReturned ? answered : own.part(own.open - book.paidBack(own.entry())));
                return;
            }
            marked(row, own);
        }
        Match match = matchOf(row);
        List<Share> shares = match.shares();
        boolean isMarked = match.finding() == Finding.MARKED;
        if (shares.isEmpty() || match.isBegun() && own != null) {
            return;
        }
        boolean isOther = row.party().isAssigned()
                && shares.stream()
                        .noneMatch(share ->
                                row.member().equals(Optional.of(share.entry().member())));
        boolean isPaidBack = book.isPaidBack(shares);
        List<String> missing =
                shares.stream().flatMap(share -> missing(share, isPaidBack)).toList();
        // The correction before a reassignment may turn out to be a return of the bank.
        if (book.owner(shares.get(0)).history.stream()
                .anyMatch(each -> !each.equals(shares.get(0).entry()) && !book.isPaidBack(each))) {
            match(row, isPaidBack ? match.finding() : Finding.WITH_OTHER_MEMBER, match.mark(), shares);
        } else if (isMarked
                && isPaidBack
                && (isOther || row.is(Choice.NEW) && row.member().isPresent())) {
            match(row, Finding.TO_REBOOK, BankBook.next(match.mark()), shares);
        } else if (!missing.isEmpty() && (wish.isStrict() || !isMarked)) {
            Finding finding = isPaidBack ? Finding.PAID_BACK : Finding.TAKEN_BACK;
            matches.put(row.line(), new Match(finding, row.mark(), shares, match.units(), missing));
        } else if (isOther && (row.units() > 0 || own != null)) {
            match(row, Finding.WITH_OTHER_MEMBER, shares);
        }
    }

    /** A fork does not know which row a corrected deposit was, so each one that it could be stays open. */
    private void checkInherited(Transfer row, List<Item> strays) {
        Match match = matches.get(row.line());
        if (match == null || !match.isInherited() || !wish.isStrict() && match.finding() == Finding.MARKED) {
            return;
        }
        Check.argument(
                !row.party().isAssigned()
                        && (match.finding() != Finding.MARKED || row.is(Choice.NONE) || row.is(Choice.IMPORTED)),
                "line %s was booked before the fork, so leave out its answer and its --assign; to move its money, use 'kindling treasury reverse' and 'kindling treasury deposit', and then give --not-bank the bookings that the preview names",
                row.line());
        List<String> names = new ArrayList<>();
        for (Item item : strays) {
            Hash subject = Choice.MENDED.about(item.name);
            if (book.answers.containsKey(subject) || match.finding() == Finding.MARKED && item.open > row.units()) {
                continue;
            }
            if (wish.notBank().contains(item.name)) {
                remember(BankAnswer.of(Choice.MENDED, subject));
            } else if (!wish.notHere().contains(item.name)) {
                names.add(item.name);
            }
        }
        matches.put(row.line(), new Match(match.finding(), match.mark(), List.of(), match.units(), names));
    }

    /** The unexplained corrections that cut into a share. That all of a row was a mistake does not say who has it. */
    private Stream<String> missing(Share share, boolean isPaidBack) {
        List<Item> back = book.mistakes(share.entry())
                .filter(item -> !wish.notHere().contains(item.name)
                        && !BankEntry.isCash(item.entry().purpose()))
                .toList();
        return back.stream()
                .filter(item ->
                        sum(back, each -> each.open) > book.owner(share).open && (isPaidBack || !item.isNotBank))
                .map(item -> item.name);
    }

    /**
     * A booking by hand may have any member and amount, and be any time late. So may, near its day, a booked row that
     * the file lacks although it covers that day. One outside the file shares two of date, amount and payer.
     */
    private boolean couldBe(Item item, Transfer row) {
        if (!item.isUnexplained() || item.entry().units() > 0 != row.units() > 0) {
            return false;
        }
        if (item.isByHand()) {
            return row.daysAfter(item.day) <= DAYS_EARLY_MAX
                    || wish.isStrict()
                            && item.open == row.units()
                            && hasPayer(item, row)
                            && book.rest(item.entry()) > 0;
        }
        boolean hasId = tail(item.mark.orElseThrow()) == tail(row.mark());
        if (row.is(Choice.SECOND) || !hasId && (int) tail(item.mark.orElseThrow()) == (int) tail(row.mark())) {
            return false;
        }
        // A return may include a fee.
        boolean hasAmount =
                row.traces().amounts().contains(item.open) || item.open <= -row.units() || hasShare(item, row);
        boolean hasDay = row.traces().days().contains(item.day);
        if (isScripted(row)) {
            return hasAmount && (hasId || hasDay && hasPayer(item, row));
        }
        if (hasId || fileDays.floor(item.day) != null && fileDays.ceiling(item.day) != null) {
            return true;
        }
        boolean isBatch = bookedSums.getOrDefault(item.day, 0L) == row.units() && item.open < row.units();
        boolean isPart = rowSums.getOrDefault(row.date(), 0L) == item.open;
        return hasDay
                ? hasAmount || isBatch || hasPayer(item, row)
                : Math.abs(row.daysAfter(item.day)) <= DAYS_SHIFTED_MAX
                        && (row.member().isEmpty() ? isBatch : (hasAmount || isBatch || isPart) && hasPayer(item, row));
    }

    /** Whether the row is treated as a34d8bc did, which reversed nothing. */
    private boolean isScripted(Transfer row) {
        return !wish.isStrict()
                && (row.units() > 0 || !row.isReturn() && !row.party().isAssigned());
    }

    private static boolean hasShare(Item item, Transfer row) {
        return item.shares.size() > 1
                        && row.units()
                                == Share.sum(item.shares.stream()
                                        .filter(share -> row.member()
                                                .equals(Optional.of(
                                                        share.entry().member())))
                                        .toList())
                || item.shares.size() > 1
                        && item.isFor(row.member())
                        && item.shares.stream().anyMatch(share -> share.units() == row.units());
    }

    private boolean hasPayer(Item item, Transfer row) {
        return item.isFor(row.member())
                || item.isFor(row.party().named())
                || item.shares.stream()
                        .flatMap(share -> pair(row, share.entry().member()))
                        .anyMatch(book.answers::containsKey);
    }

    private boolean precedesFork(Transfer row) {
        return row.daysAfter(ledger.forkDay())
                <= (row.units() < 0 ? 0 : wish.isStrict() ? DAYS_EARLY_MAX : DAYS_MISSING_MAX);
    }

    private List<Item> doubts(Transfer row) {
        Stream<LocalDate> near = bookedRows
                .subMap(row.date().minusDays(DAYS_MISSING_MAX), row.date().plusDays(DAYS_MISSING_MAX + 1))
                .keySet()
                .stream();
        Stream<Item> booked = Stream.concat(row.traces().days().stream(), near)
                .distinct()
                .flatMap(day -> bookedRows.getOrDefault(day, List.of()).stream());
        return Stream.concat(booked, byHand.stream())
                .filter(item -> couldBe(item, row))
                .toList();
    }

    private Stream<Item> asked() {
        List<Transfer> ofMembers = rows.stream()
                .filter(row -> row.units() > 0 || row.isReturn() || row.member().isPresent())
                .toList();
        return byHand.stream()
                .filter(item -> item.isUnexplained() && ofMembers.stream().anyMatch(row -> couldBe(item, row)));
    }

    /** A script's deposit waits for bookings by hand if some add up to it, or if one is its sum with other rows. */
    private List<Item> obstacles(Transfer row, List<Transfer> incoming) {
        List<Item> doubts = doubts(row);
        List<Item> hand = doubts.stream().filter(Item::isByHand).toList();
        if (!isScripted(row) || hand.isEmpty()) {
            return doubts;
        }
        boolean waits = row.units() > 0
                && !row.is(Choice.SECOND)
                && sums.computeIfAbsent(List.of(row.units(), (long) hand.size()), any -> {
                    List<List<Long>> booked = hand.stream()
                            .map(item -> List.of(item.open, book.corrected(item)))
                            .toList();
                    return mayAddUp(booked.stream(), row.traces().amounts())
                            || mayAddUp(
                                    incoming.stream()
                                            .filter(other -> other.line() != row.line())
                                            .map(other -> List.of(other.units())),
                                    hand.stream()
                                            .filter(item ->
                                                    incoming.stream().anyMatch(other -> item.isFor(other.member())))
                                            .flatMap(item -> Stream.of(item.open, book.corrected(item)))
                                            .map(units -> units - row.units())
                                            .toList());
                });
        return doubts.stream()
                .filter(item -> waits || !item.isByHand() || item.open == -row.units() && item.isFor(row.member()))
                .toList();
    }

    /** Whether some of the terms, each with one of its values, have one of these sums; true if that is too costly. */
    private static boolean mayAddUp(Stream<List<Long>> terms, List<Long> wanted) {
        long most = wanted.stream().reduce(0L, Math::max);
        Set<Long> reached = new LinkedHashSet<>(List.of(0L));
        int additions = 0;
        for (Iterator<List<Long>> rest =
                        terms.filter(values -> Collections.min(values) <= most).iterator();
                most > 0 && rest.hasNext(); ) {
            List<Long> values = rest.next();
            additions += reached.size();
            if (additions > ADDITIONS_MAX) {
                return true;
            }
            reached.addAll(reached.stream()
                    .flatMap(sum -> values.stream().map(value -> sum + value))
                    .filter(sum -> sum <= most)
                    .toList());
        }
        return wanted.stream().anyMatch(sum -> sum > 0 && reached.contains(sum));
    }

    private void holdBack(Transfer row, List<Transfer> incoming) {
        Match known = matches.get(row.line());
        if (known != null) {
            if (known.finding() == Finding.TO_REBOOK || known.finding() == Finding.PAID_BACK) {
                List<Item> held = obstacles(row, incoming).stream()
                        .filter(item -> !book.isPaidBack(item.shares))
                        .toList();
                Stream.concat(offers(row, held).stream(), held.stream().map(List::of))
                        .findFirst()
                        .ifPresent(items -> ask(row, Finding.REPLACED, items));
            } else if (known.isBegun()
                    && List.of(Finding.MARKED, Finding.TO_REVERSE).contains(known.finding())) {
                obstacles(row, incoming).stream()
                        .findFirst()
                        .ifPresent(item -> ask(row, Finding.CONTESTED, List.of(item)));
            }
            return;
        }
        // A row without a member books nothing, but its journal must not repeat booked ones.
        List<Item> doubts = obstacles(row, incoming).stream()
                .filter(item -> row.member().isPresent() || isTwin(item, row) || row.units() > 0 && !item.isByHand())
                .toList();
        List<List<Item>> offers = offers(row, doubts);
        if (!offers.isEmpty()) {
            // That books and stores nothing.
            boolean isRefund = !wish.isStrict()
                    && !row.isReturn()
                    && !row.party().isAssigned()
                    && offers.get(0).get(0).entry().purpose().kind() == Purpose.Kind.WITHDRAWAL;
            ask(row, isRefund ? Finding.SAME : Finding.MAYBE_SAME, offers.get(0));
        } else if ((row.member().isPresent() || wish.isStrict() && row.units() > 0) && precedesFork(row)) {
            ask(row, Finding.MAYBE_SAME, List.of());
        } else if (!doubts.isEmpty()) {
            ask(row, Finding.WAITS, doubts.subList(0, 1));
        }
    }

    private void ask(Transfer row, Finding finding, List<Item> items) {
        offered.addAll(items);
        List<Share> shares =
                items.stream().flatMap(item -> item.part(item.open).stream()).toList();
        matches.put(
                row.line(),
                new Match(
                        finding,
                        row.mark(),
                        shares,
                        Share.sum(shares),
                        items.stream().map(item -> item.name).toList()));
    }

    /** The single bookings, and those of one transaction or day, that add up to a row; the likeliest first. */
    private List<List<Item>> offers(Transfer row, List<Item> doubts) {
        Map<Object, List<Item>> groups = new LinkedHashMap<>();
        for (Item item : doubts) {
            Stream.<Object>of(
                            item.name,
                            List.of(item.day, item.isByHand()),
                            item.entry().id(),
                            item.entry().bankDate())
                    .limit(item.isByHand() ? 4 : row.units() > 0 ? 2 : 1)
                    .forEach(key -> groups.computeIfAbsent(key, any -> new ArrayList<>())
                            .add(item));
        }
        List<List<Item>> fitting = groups.values().stream()
                .distinct()
                .filter(items -> addsUp(row, items, sum(items, item -> item.open))
                        || addsUp(row, items, sum(items, book::corrected))
                        || items.size() == 1 && hasShare(items.get(0), row))
                .toList();
        ToIntFunction<List<Item>> rank = items -> (items.stream().anyMatch(item -> item.isFor(row.member())) ? 2 : 0)
                + (isTwin(items.get(0), row) ? 1 : 0);
        int best = fitting.stream().mapToInt(rank).max().orElse(0);
        return fitting.stream()
                .filter(items -> rank.applyAsInt(items) == best)
                .sorted(Comparator.comparing((List<Item> items) -> offered.containsAll(items))
                        .thenComparingLong(items -> Math.abs(row.daysAfter(items.get(0).day))))
                .toList();
    }

    /** The rest of a return is a fee only beyond a booked return, or beyond the whole of a booked transfer. */
    private boolean addsUp(Transfer row, List<Item> items, long sum) {
        return row.traces().amounts().contains(sum)
                || sum < -row.units() && (items.stream().noneMatch(Item::isByHand) || isWholeTransfer(items, sum));
    }

    private boolean isWholeTransfer(List<Item> debits, long sum) {
        return book.named.values().stream()
                .anyMatch(paid -> paid.units == sum
                        && !paid.isByHand()
                        && paid.entry().units() > 0
                        && debits.stream()
                                .map(Item::entry)
                                .allMatch(debit -> paid.shares.stream()
                                        .map(Share::entry)
                                        .anyMatch(part -> part.member().equals(debit.member())
                                                && debit.corrects()
                                                        .orElse(part.id())
                                                        .equals(part.id()))));
    }

    /** Whether it has the bank's date and amount of the row. */
    private static boolean isTwin(Item item, Transfer row) {
        return item.units == Math.abs(row.units())
                && (item.isByHand()
                        ? item.entry().bankDate().equals(Optional.of(new BankDate(row.date())))
                        : item.day.equals(row.date()));
    }

    private void byMark(Transfer row) {
        Optional<Item> found =
                find(row, mark -> book.marked.get(row.units() > 0 ? mark : BankEntry.ofSerial(Acts.serial(mark))));
        found.ifPresent(item -> {
            ownBookings.put(row.line(), item);
            boolean isAnswered = List.of(Choice.SAME, Choice.IGNORED, Choice.IMPORTED)
                            .contains(row.reply().choice())
                    || find(row, book.answers::get).isPresent();
            if (isAnswered && item.entry().begun().isEmpty()) {
                Objects.requireNonNull(bookedRows.get(item.day)).remove(item);
            } else {
                Check.argument(
                        !row.is(Choice.IGNORED)
                                && row.reply().bookings().stream().allMatch(item.name::equals),
                        "line %s is begun as request %s; end that first with 'kindling request decline'",
                        row.line(),
                        item.name);
                marked(row, item);
            }
        });
        if (found.isEmpty() && row.units() > 0) {
            // An earlier peer shows no marks, so its entries have their ids in that place.
            row.traces().marks().stream()
                    .filter(ledger.isUsed())
                    .findFirst()
                    .ifPresent(mark -> bookedRows.getOrDefault(row.date(), List.of()).stream()
                            .filter(item -> item.open == row.units()
                                    && item.mark.equals(Optional.of(item.entry().id())))
                            .max(Comparator.comparing(item -> item.isFor(row.member())))
                            .ifPresentOrElse(
                                    item -> marked(row, item, mark),
                                    () -> match(row, Finding.MARKED, mark, List.of())));
        }
    }

    private void marked(Transfer row, Item item) {
        marked(row, item, item.entry().mark().orElseThrow());
    }

    private void marked(Transfer row, Item item, Hash mark) {
        item.open = 0;
        boolean isMade = item.entry().begun().isEmpty();
        if (row.units() < 0) {
            boolean agrees = item.isFor(row.member())
                    && (row.party().isAssigned() || row.isReturn() && item.units == -row.units());
            match(row, !isMade && agrees ? Finding.TO_REVERSE : Finding.SAME, item.shares);
        } else {
            match(row, Finding.MARKED, mark, item.shares);
        }
    }

    private static boolean cancels(Transfer row, BankAnswer old) {
        List<String> names = row.reply().bookings().stream()
                .filter(name -> !name.equals(FEE) && !name.equals(FORK))
                .sorted()
                .toList();
        return old.choice() != Choice.NEW
                && !row.is(Choice.NONE)
                && !row.is(Choice.SECOND)
                && (!row.is(old.choice())
                        || !row.reply().bookings().isEmpty()
                                && !names.equals(List.copyOf(old.parts().keySet())));
    }

    private void byReply(Transfer row) {
        List<String> names = row.reply().bookings();
        boolean isBare = row.is(Choice.SAME) && names.isEmpty();
        List<List<Item>> offers = isBare ? offers(row, doubts(row)) : List.of();
        Item own = ownBookings.get(row.line());
        if (own != null && (isBare ? offers.isEmpty() : names.equals(List.of(own.name)))) {
            marked(row, own);
        } else if (row.is(Choice.IGNORED) || row.is(Choice.IMPORTED) || names.equals(List.of(FORK))) {
            Check.argument(
                    row.is(Choice.IGNORED) || precedesFork(row), "line %s is not from before a fork", row.line());
            claim(row, remember(BankAnswer.of(row.reply().choice(), row.mark())));
        } else if (isBare) {
            long kinds = offers.stream()
                    .map(items -> items.stream()
                            .map(item -> List.of(item.day, item.entry().member(), item.open, item.isByHand()))
                            .toList())
                    .distinct()
                    .count();
            Check.argument(
                    kinds == 1 && !precedesFork(row),
                    "it is not clear which bookings line %s is; name them, as in --same %s=ID+ID",
                    row.line(),
                    row.line());
            link(row, offers.get(0));
        } else if (row.is(Choice.SAME)) {
            link(
                    row,
                    names.stream()
                            .filter(name -> !name.equals(FEE))
                            .distinct()
                            .map(this::named)
                            .toList());
        } else if (row.is(Choice.NONE) && row.units() < 0 && row.member().isPresent()) {
            // The commands that the preview prints give a debit the date of its row, which is an answer.
            doubts(row).stream()
                    .filter(item ->
                            item.isByHand() && item.open == item.units && isTwin(item, row) && item.isFor(row.member()))
                    .filter(item -> row.isReturn() == (item.entry().purpose().kind() == Purpose.Kind.CORRECTION))
                    .findFirst()
                    .ifPresent(item -> link(row, List.of(item)));
        }
    }

    /** Takes the units of a row from these bookings, in their order. */
    private void link(Transfer row, List<Item> items) {
        long units = Math.abs(row.units());
        boolean isCorrected = sum(items, book::corrected) == units;
        Map<String, Long> parts = new TreeMap<>();
        long sum = 0;
        for (Item item : items) {
            long part = Math.min(units - sum, isCorrected ? book.corrected(item) : item.open);
            Check.argument(
                    part > 0 && item.entry().units() > 0 == row.units() > 0,
                    "line %s cannot be %s, which is another row, goes the other way, or is too much",
                    row.line(),
                    item.name);
            parts.put(item.name, part);
            sum += part;
        }
        Check.argument(
                sum > 0 && (addsUp(row, items, sum) || row.reply().bookings().contains(FEE)),
                "line %s is more than its bookings; book the rest by hand and name all parts, or add +fee if the rest is the bank's fee",
                row.line());
        claim(row, remember(new BankAnswer(Choice.SAME, row.mark(), row.date(), parts)));
    }

    private void claim(Transfer row, BankAnswer answer) {
        Finding other = answer.choice() == Choice.IMPORTED ? Finding.IMPORTED : Finding.IGNORED;
        match(row, answer.choice() == Choice.SAME ? Finding.SAME : other, book.claim(answer, row.member()));
    }

    /** Rationale: another format of the row may come without the assignment. */
    private void rememberPayer(Transfer row) {
        Match match = matchOf(row);
        Stream<Address> paid =
                List.of(Finding.SAME, Finding.TAKEN_BACK, Finding.PAID_BACK).contains(match.finding())
                        ? match.shares().stream().map(share -> share.entry().member())
                        : row.member().stream()
                                .filter(any -> List.of(Finding.NEW, Finding.TO_REBOOK, Finding.TO_REVERSE)
                                        .contains(match.finding()));
        paid.flatMap(member -> pair(row, member))
                .filter(pair -> !book.answers.containsKey(pair))
                .forEach(pair -> remember(BankAnswer.of(Choice.PAYS_FOR, pair)));
    }

    private static Stream<Hash> pair(Transfer row, Address member) {
        return row.party().named().stream()
                .filter(payer -> !payer.equals(member))
                .map(payer ->
                        Hash.sha256(payer.bytes().toArray(), member.bytes().toArray()));
    }

    private BankAnswer remember(BankAnswer answer) {
        // After an interruption, no stored row must lack its payer.
        answers.add(answer.choice() == Choice.PAYS_FOR ? 0 : answers.size(), answer);
        book.apply(answer);
        return answer;
    }

    private List<Item> chosen(List<String> names) {
        return names.stream().filter(name -> !name.equals(ALL)).map(this::named).toList();
    }

    private Match matchOf(Transfer row) {
        return Objects.requireNonNull(matches.get(row.line()));
    }

    private Item named(String name) {
        Item item = book.named.getOrDefault(name, book.owners.get(name));
        Check.argument(item != null, "'%s' is none of the bookings that the preview names", name);
        return Objects.requireNonNull(item);
    }

    private void match(Transfer row, Finding finding, List<Share> shares) {
        match(row, finding, row.mark(), shares);
    }

    private void match(Transfer row, Finding finding, Hash mark, List<Share> shares) {
        long units = shares.isEmpty() ? Math.abs(row.units()) : Share.sum(shares);
        matches.put(row.line(), new Match(finding, mark, shares, units, List.of()));
    }

    private Stream<Transfer> open() {
        return rows.stream().filter(row -> !matches.containsKey(row.line()));
    }

    private static <T> Optional<T> find(Transfer row, Function<Hash, @Nullable T> byMark) {
        return row.traces().marks().stream()
                .flatMap(mark -> Stream.ofNullable(byMark.apply(mark)))
                .findFirst();
    }

    private static long sum(List<Item> items, ToLongFunction<Item> units) {
        return items.stream().mapToLong(units).sum();
    }

    private static long tail(Hash mark) {
        return mark.bytes().longAt(Hash.SIZE - Long.BYTES);
    }
}
