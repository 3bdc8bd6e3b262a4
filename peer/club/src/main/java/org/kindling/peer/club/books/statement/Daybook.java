package org.kindling.peer.club.books.statement;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.api.books.StatementAnswer.Party;
import org.kindling.api.books.StatementAnswer.Row;
import org.kindling.api.books.StatementAnswer.Scope;
import org.kindling.api.books.StatementQuery;
import org.kindling.peer.boundary.file.ListedFile;
import org.kindling.peer.club.books.statement.format.ClubAccounts;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The postings up to a block and the balances after it, from which any statement follows backwards. Immutable.
 *
 * <p>Rationale for backwards: only recent balances can be proven.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class Daybook {
    /** The most rows and the most members in one answer. */
    public static final int ROWS_MAX = 20_000;

    /** The most receipts that a row names. */
    private static final int RECEIPTS_MAX = 10;

    private static final int RECEIPT_NAME_MAX = 80;

    private final NetworkSpec spec;
    private final Optional<Address> treasury;
    private final Map<Address, String> names;
    private final PledgeNames pledges;
    private final Map<Address, Long> balances;
    private final List<Posting> postings;
    private final ReceiptLog.Receipts records;
    private final long timeMillis;

    /** Rationale: the text of an address has a checksum, and every row has two of them. */
    private final Map<Address, Party> parties = new ConcurrentHashMap<>();

    /**
     * At most so many rows, after the skipped ones.
     *
     * @param isLast whether further rows make the statement {@link TooLarge}
     */
    public record Page(int skip, int count, boolean isLast) {
        static final Page ALL = new Page(0, Integer.MAX_VALUE, /* isLast= */ true);
    }

    /** When postings count: on the bank's date, if they entered the ledger up to this time. */
    private record Dating(ZoneId zone, long bankMillis) {
        long millis(Posting posting) {
            return posting.timeMillis() <= bankMillis ? posting.bankMillis(zone) : posting.timeMillis();
        }

        LocalDate day(Posting posting) {
            return LocalDate.ofInstant(Instant.ofEpochMilli(millis(posting)), zone);
        }
    }

    record Names(Map<Address, String> members, PledgeNames pledges) {}

    Daybook(
            NetworkSpec spec,
            Optional<Address> treasury,
            Names names,
            Map<Address, Long> balances,
            List<Posting> postings,
            ReceiptLog.Receipts records,
            long timeMillis) {
        this.spec = spec;
        this.treasury = treasury;
        this.names = names.members();
        this.pledges = names.pledges();
        this.balances = balances;
        this.postings = postings;
        this.records = records;
        this.timeMillis = timeMillis;
    }

    /** The time of the last block. */
    public long timeMillis() {
        return timeMillis;
    }

    /**
     * With all rows.
     *
     * @param asOfMillis at most {@link #timeMillis}; later postings are left out
     * @throws IllegalArgumentException if the account is no address of this network
     * @throws TooLarge if it has more than {@link #ROWS_MAX} members
     */
    public StatementAnswer statement(StatementQuery query, long asOfMillis) {
        return statement(query, asOfMillis, Page.ALL);
    }

    /** The same with some of the rows. All else is that of the whole statement. */
    public StatementAnswer statement(StatementQuery query, long asOfMillis, Page page) {
        return statement(query, asOfMillis, page, asOfMillis);
    }

    /** @param bankMillis later bookings do not count on the bank's date */
    StatementAnswer statement(StatementQuery query, long asOfMillis, Page page, long bankMillis) {
        Dating dating = new Dating(query.zone(), query.hasBankDates() ? bankMillis : Long.MIN_VALUE);
        Optional<Address> account = query.account().map(this::parsed);
        Scope scope = account.isEmpty() ? Scope.CLUB : account.equals(treasury) ? Scope.TREASURY : Scope.ACCOUNT;
        Predicate<Address> isCounted = scope == Scope.ACCOUNT ? account.orElseThrow()::equals : this::isOfMember;
        long begin = Math.min(query.beginMillis(), asOfMillis + 1);
        long end = Math.min(query.endMillis(), asOfMillis + 1);
        List<Posting> concerned = concerned(scope, isCounted, begin, end, dating);
        List<Posting> listed = daily(
                concerned.stream().filter(each -> dating.millis(each) >= begin).toList(), dating);
        if (page.isLast() && listed.size() - page.skip() > page.count()) {
            throw new TooLarge("the statement has more than " + page.count() + " rows, which are too many for one"
                    + " answer; 'kindling statement' of this release reads it in pages");
        }
        Map<Address, Long> before = balancesBefore(begin, dating);
        before.keySet().removeIf(isCounted.negate());
        if (scope == Scope.CLUB && before.size() > ROWS_MAX) {
            throw new TooLarge("the statement has more than " + ROWS_MAX + " accounts; choose one of them");
        }
        long opening = before.values().stream().reduce(0L, Math::addExact);
        Map<Hash, List<ListedFile>> attached = records.at(asOfMillis);
        Optional<Address> reader = account.filter(any -> scope == Scope.ACCOUNT);
        List<Row> rows = new ArrayList<>();
        long balance = opening;
        for (int at = 0; at < listed.size(); at++) {
            Posting posting = listed.get(at);
            long change = posting.change(isCounted);
            balance += change;
            if (at >= page.skip() && rows.size() < page.count()) {
                rows.add(row(posting, dating, change, balance, receipts(posting, attached, reader)));
            }
        }
        return new StatementAnswer(
                spec.name(),
                scope,
                account.map(this::party),
                treasury.map(this::text),
                spec.unit().symbol(),
                spec.unit().decimals(),
                query.since().toString(),
                query.until().toString(),
                query.zone().getId(),
                asOfMillis < query.endMillis() ? Optional.of(Instant.ofEpochMilli(asOfMillis)) : Optional.empty(),
                opening,
                balance,
                rows,
                sums(listed, isCounted),
                months(query, dating, opening, listed, isCounted),
                scope == Scope.CLUB ? members(before, listed) : List.of(),
                lastMoved(concerned, dating),
                treasury.filter(any -> scope != Scope.ACCOUNT)
                        .map(own -> summary(own, listed, dating, ledgers(begin, end, dating))),
                spec.inheritance()
                        .map(any -> LocalDate.ofInstant(Instant.ofEpochMilli(spec.genesisTimeMillis()), query.zone())
                                .toString()));
    }

    /** Those of the period, and those that the bank's date moves before it; in the order in which they count. */
    private List<Posting> concerned(Scope scope, Predicate<Address> isCounted, long begin, long end, Dating dating) {
        return postings.stream()
                .filter(posting -> posting.timeMillis() >= begin && dating.millis(posting) < end)
                .filter(posting -> scope == Scope.TREASURY
                        ? posting.change(isCounted) != 0
                        : scope == Scope.CLUB || posting.accounts().anyMatch(isCounted))
                .sorted(Comparator.comparingLong(
                        posting -> dating.bankMillis() == Long.MIN_VALUE ? 0 : dating.millis(posting)))
                .toList();
    }

    private static Optional<Instant> lastMoved(List<Posting> concerned, Dating dating) {
        return concerned.stream()
                .filter(posting -> dating.millis(posting) != posting.timeMillis())
                .map(posting -> Instant.ofEpochMilli(posting.timeMillis()))
                .max(Comparator.naturalOrder());
    }

    private StatementAnswer.Summary summary(
            Address own, List<Posting> listed, Dating dating, List<StatementAnswer.Ledger> ledgers) {
        return new ClubAccounts(
                        text(own),
                        ledgers,
                        () -> listed.stream()
                                .filter(posting -> posting.accounts().anyMatch(own::equals))
                                .map(posting -> row(posting, dating, 0, 0, List.of())))
                .summary();
    }

    /** Without partnerships that begin after the period. */
    private List<StatementAnswer.Ledger> ledgers(long begin, long end, Dating dating) {
        Map<Address, Long> before = balancesBefore(begin, dating);
        Map<Address, Long> after = balancesBefore(end, dating);
        return pledges.partnerships(end)
                .map(other -> new StatementAnswer.Ledger(
                        party(other),
                        pledges.isChild(other),
                        pledges.debt(other, before.getOrDefault(other, 0L), begin, treasury),
                        pledges.debt(other, after.getOrDefault(other, 0L), end, treasury)))
                .toList();
    }

    /** A tab counts, because its units go to one member or another. */
    private boolean isOfMember(Address account) {
        return isNoTreasury(account) && pledges.ledger(account).isEmpty();
    }

    private boolean isNoTreasury(Address account) {
        return !treasury.equals(Optional.of(account));
    }

    private Map<Address, Long> balancesBefore(long millis, Dating dating) {
        Map<Address, Long> before = new HashMap<>(balances);
        for (Posting posting : postings) {
            if (dating.millis(posting) >= millis) {
                posting.addTo(before, -1);
            }
        }
        return before;
    }

    /** Adds the rewards of an account on one day to the first of them. */
    private static List<Posting> daily(List<Posting> all, Dating dating) {
        List<Posting> merged = new ArrayList<>(all.size());
        Map<List<?>, Integer> firsts = new HashMap<>();
        for (Posting posting : all) {
            Integer first = posting.kind() == Kind.REWARD
                    ? firsts.putIfAbsent(List.of(posting.to(), dating.day(posting)), merged.size())
                    : null;
            if (first == null) {
                merged.add(posting);
            } else {
                merged.set(first, merged.get(first).plus(posting.amount()));
            }
        }
        return merged;
    }

    /** Rationale for the reader: the receipt of a payment to several accounts tells one of them about the others. */
    private static List<StatementAnswer.Attachment> receipts(
            Posting posting, Map<Hash, List<ListedFile>> attached, Optional<Address> reader) {
        boolean showsAll = reader.isEmpty()
                || reader.equals(posting.from())
                || posting.note().recipients() == 1;
        return posting.subjects()
                .flatMap(id -> attached.getOrDefault(id, List.of()).stream().limit(RECEIPTS_MAX))
                .filter(file -> showsAll || reader.equals(Optional.of(Address.of(file.owner()))))
                .limit(RECEIPTS_MAX)
                .map(file -> new StatementAnswer.Attachment(
                        file.id(),
                        Printable.of(
                                file.entry()
                                        .name()
                                        .substring(file.entry().name().lastIndexOf('/') + 1),
                                RECEIPT_NAME_MAX),
                        file.entry().sha256()))
                .toList();
    }

    private Row row(
            Posting posting, Dating dating, long change, long balance, List<StatementAnswer.Attachment> receipts) {
        Posting.Note note = posting.note();
        return new Row(
                Instant.ofEpochMilli(posting.timeMillis()),
                dating.day(posting).toString(),
                posting.id(),
                posting.part(),
                posting.kind(),
                posting.from().map(payer -> party(payer, note)),
                posting.to().map(payee -> party(payee, note)),
                posting.amount(),
                change,
                balance,
                stated(note.category()),
                stated(note.reference()),
                note.pays().stream().findFirst().map(LocalDate::toString),
                note.pays().stream().skip(1).findFirst().map(LocalDate::toString),
                note.corrects(),
                note.request(),
                receipts,
                note.reverses());
    }

    private static List<StatementAnswer.Sum> sums(List<Posting> listed, Predicate<Address> isCounted) {
        Map<Posting, StatementAnswer.Sum> sums = new TreeMap<>(Comparator.comparing(Posting::kind)
                .thenComparing(posting -> posting.note().category()));
        for (Posting posting : listed) {
            sums.merge(
                    posting,
                    new StatementAnswer.Sum(
                            posting.kind(),
                            stated(posting.note().category()),
                            1,
                            posting.amount(),
                            posting.change(isCounted)),
                    (sum, more) -> new StatementAnswer.Sum(
                            sum.kind(),
                            sum.category(),
                            sum.rows() + 1,
                            Math.addExact(sum.amount(), more.amount()),
                            sum.change() + more.change()));
        }
        return List.copyOf(sums.values());
    }

    private static List<StatementAnswer.Month> months(
            StatementQuery query, Dating dating, long opening, List<Posting> listed, Predicate<Address> isCounted) {
        Map<YearMonth, List<Long>> byMonth = listed.stream()
                .collect(Collectors.groupingBy(
                        posting -> YearMonth.from(dating.day(posting)),
                        Collectors.mapping(posting -> posting.change(isCounted), Collectors.toList())));
        List<StatementAnswer.Month> months = new ArrayList<>();
        long balance = opening;
        for (YearMonth month = YearMonth.from(query.since());
                !month.isAfter(YearMonth.from(query.until()));
                month = month.plusMonths(1)) {
            List<Long> own = byMonth.getOrDefault(month, List.of());
            long increase =
                    own.stream().mapToLong(change -> Math.max(0, change)).reduce(0, Math::addExact);
            long decrease =
                    own.stream().mapToLong(change -> Math.max(0, -change)).reduce(0, Math::addExact);
            balance += increase - decrease;
            months.add(new StatementAnswer.Month(month.toString(), increase, decrease, balance));
        }
        return months;
    }

    private List<StatementAnswer.Member> members(Map<Address, Long> before, List<Posting> listed) {
        Map<Address, Long> received = new HashMap<>();
        Map<Address, Long> paid = new HashMap<>();
        for (Posting posting : listed) {
            posting.to().ifPresent(payee -> received.merge(payee, posting.amount(), Math::addExact));
            posting.from().ifPresent(payer -> paid.merge(payer, posting.amount(), Math::addExact));
        }
        return before.entrySet().stream()
                .map(opening -> {
                    long in = received.getOrDefault(opening.getKey(), 0L);
                    long out = paid.getOrDefault(opening.getKey(), 0L);
                    return new StatementAnswer.Member(
                            party(opening.getKey()), opening.getValue(), in, out, opening.getValue() + in - out);
                })
                .filter(member -> member.opening() != 0 || member.received() != 0 || member.paid() != 0)
                .sorted(Comparator.comparing((StatementAnswer.Member member) ->
                                member.account().name().isEmpty())
                        .thenComparing(member -> member.account().label(), String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(member -> member.account().address()))
                .toList();
    }

    private Party party(Address account, Posting.Note note) {
        Party party = party(account);
        return note.foreigner()
                .filter(any -> party.ledger().isPresent())
                .map(other ->
                        new Party(party.address(), Optional.of(pledges.foreigner(account, other)), party.ledger()))
                .orElse(party);
    }

    private Party party(Address account) {
        return parties.computeIfAbsent(account, this::named);
    }

    private Party named(Address account) {
        Optional<String> ledger = pledges.ledger(account);
        Optional<String> ofPledge = pledges.tab(account)
                .map(tab -> "Tab of " + member(Address.of(tab.payer())).label() + " at "
                        + member(tab.payee()).label())
                .or(() -> ledger.map(name -> "Partnership with " + name));
        return ofPledge.isPresent() ? new Party(text(account), ofPledge, ledger) : member(account);
    }

    private Party member(Address account) {
        return new Party(
                text(account),
                stated(names.getOrDefault(account, ""))
                        .or(() -> Optional.of(spec.name()).filter(any -> !isNoTreasury(account))));
    }

    private String text(Address account) {
        return account.text(spec.addressPrefix());
    }

    private Address parsed(String text) {
        try {
            return Address.parse(spec.addressPrefix(), text);
        } catch (MalformedException e) {
            throw new IllegalArgumentException("the account is no address of this network: " + e.getMessage(), e);
        }
    }

    private static Optional<String> stated(String text) {
        return Optional.of(text).filter(any -> !text.isEmpty());
    }
}
