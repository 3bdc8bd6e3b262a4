package org.kindling.cli.list.bank;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.DateColumn;
import org.kindling.cli.list.csv.Table;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;

/** Judges the columns of a bank's table by their values as well as their headings. The user's choice stands. */
final class BankColumns {
    private static final Pattern NAME = Pattern.compile("(?<![\\p{L}\\d])\\p{L}{2,}(?![\\p{L}\\d])");
    private static final Pattern IBAN = Pattern.compile("[A-Z]{2}\\d\\d[ A-Z\\d]{6,}");
    private static final Pattern IBAN_IN_TEXT = Pattern.compile("\\b([A-Z]{2})\\d\\d ?[A-Z\\d]{4}( ?\\d){7}");
    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());
    private static final Pattern DAY = Pattern.compile("\\d{1,4}([-./])\\d\\d?\\1\\d{1,4}( .*|T.*)?");
    private static final Pattern CODE = Pattern.compile("[A-Z]{3}|\\p{Sc}");
    /** A long number, a time, an address of e-mail or a BIC. */
    private static final Pattern IDENTIFIER = Pattern.compile(
            "[\\w/'-]{0,40}\\d{7}[\\w/-]{0,40}|\\d\\d?(:\\d\\d){1,2}|[^@ ]+@[^@ ]+|[A-Z]{6}([A-Z]{2}X{3}|[A-Z]{0,4}\\d\\w{0,4})");

    private static final Pattern WORD = Pattern.compile("\\p{L}{1,14}");

    private final Table headed;
    private final Map<Column, String> chosen;
    private final Map<String, Boolean> words;
    private final List<Table.Row> dated;
    private final int width;
    private final Map<Column, List<Integer>> found = new EnumMap<>(Column.class);

    /**
     * @param isSigned whether the amounts tell the direction by themselves
     * @param currencies columns of currencies under unknown headings
     * @param others columns of unknown meaning that may have names
     */
    record Judged(Table table, boolean isSigned, List<Integer> currencies, List<Integer> others) {}

    BankColumns(Table headed, Map<Column, String> chosen, Map<String, Boolean> words, List<Table.Row> dated) {
        this.headed = headed;
        this.chosen = chosen;
        this.words = words;
        this.dated = dated;
        this.width = headed.width();
        BankFile.LAYOUT.all().forEach(column -> found.put(column, headed.positionsOf(column)));
    }

    Judged judged() {
        for (Column column : List.of(Column.AMOUNT, Column.CREDIT, Column.DEBIT)) {
            keep(column, at -> !BankWords.FOREIGN.isIn(headed.heading(at)) && !all(at, DAY.asMatchPredicate()));
            requireOne(column);
        }
        date();
        payer();
        keep(Column.STATUS, at -> any(at, BankColumns::isState) || (!isVague(at) && any(at, cell -> true)));
        if (of(Column.STATUS).isEmpty()) {
            add(
                    Column.STATUS,
                    at -> isFree(at) ? any(at, BankColumns::isState) : isText(at) && all(at, BankWords.UNSETTLED::is));
        }
        keep(Column.CURRENCY, at -> any(at, cell -> true));
        List<Integer> currencies = chosen.containsKey(Column.CURRENCY)
                ? List.of()
                : such(at -> !isText(at)
                        && !BankWords.FOREIGN.isIn(headed.heading(at))
                        && all(
                                at,
                                cell -> CODE.matcher(cell).matches()
                                        && AmountColumn.currencyIn(cell).isPresent()));
        boolean isSigned = of(Column.CREDIT).stream()
                        .anyMatch(at ->
                                !of(Column.DEBIT).isEmpty() || of(Column.AMOUNT).isEmpty())
                || of(Column.DEBIT).stream().anyMatch(at -> any(at, cell -> cell.matches(".*[1-9].*")))
                || of(Column.AMOUNT).stream().anyMatch(at -> any(at, BankColumns::isNegative));
        if (!isSigned && !chosen.containsKey(Column.DEBIT)) {
            of(Column.AMOUNT).stream().findFirst().ifPresent(this::requireNoOtherSide);
        }
        directions(isSigned, currencies);
        // A second one beside the balance is the sign of that.
        keep(
                Column.DIRECTION,
                at -> of(Column.DIRECTION).size() == 1 || !of(Column.BALANCE).contains(at - 1));
        List<Integer> others = such(at -> (isFree(at)
                        || of(Column.PAYER).isEmpty() && of(Column.PAYEE).contains(at))
                && !currencies.contains(at)
                && any(at, BankColumns::isName)
                && (of(Column.PAYER).isEmpty()
                        || dated.size() == 1
                        || dated.stream().map(row -> row.at(at)).distinct().count() > 1));
        return new Judged(headed.with(found), isSigned, currencies, others);
    }

    /**
     * The columns whose known states count. Choosing none accepts only the unknown ones, and a pending row may have
     * its state in place of any date.
     */
    List<Integer> states() {
        boolean isOff = Table.NONE.equals(chosen.get(Column.STATUS));
        return such(at -> of(Column.STATUS).contains(at)
                || isOff && isFree(at) && any(at, cell -> isState(cell) || BankWords.REFUNDED.is(cell))
                || !isText(at) && any(at, BankWords.UNSETTLED::is) && any(at, BankColumns::isDay));
    }

    /** The columns besides the texts where a payer could be. That of the club's own account never changes. */
    List<Integer> rest() {
        return such(at -> !isText(at)
                && any(at, BankColumns::isName)
                && (!BankWords.OWN_ACCOUNT.is(headed.heading(at)) || values(at).count() > 1));
    }

    /** The first column besides the texts that calls this row outgoing. */
    Optional<String> callingOutgoing(Table.Row row) {
        return such(at -> !isText(at) && BankWords.OUTGOING.is(row.at(at))).stream()
                .findFirst()
                .map(this::name);
    }

    /** Whether the user has had to name a basic column, so that one of states may have gone unnoticed, too. */
    boolean mayHideStates() {
        return of(Column.STATUS).isEmpty()
                && !chosen.containsKey(Column.STATUS)
                && Stream.of(Column.DATE, Column.AMOUNT, Column.CREDIT).anyMatch(chosen::containsKey);
    }

    /** Whether it has what the charges of a card lack: a heading that means the payer, or numbers of accounts. */
    boolean isOfTransfers() {
        return headed.positionsOf(Column.PAYER).stream()
                        .anyMatch(at -> !chosen.containsKey(Column.PAYER) && !isVague(at))
                || dated.stream()
                        .filter(row -> !isNegative(row.cell(Column.AMOUNT)))
                        .flatMap(row -> row.all().stream())
                        .anyMatch(BankColumns::hasIban);
    }

    static boolean hasIban(String cell) {
        return IBAN_IN_TEXT.matcher(cell).results().anyMatch(found -> COUNTRIES.contains(found.group(1)));
    }

    /** The first column that is not understood, and whose cells could tell a direction or a state. */
    Optional<String> unread() {
        Predicate<String> isMute = cell -> isDay(cell)
                || IDENTIFIER.matcher(cell).matches()
                || IBAN.matcher(cell).matches()
                || BankFile.isCurrency(cell);
        return such(at -> isFree(at) && any(at, isMute.negate())).stream()
                .findFirst()
                .map(this::name);
    }

    /** A neighbour that has amounts exactly where this column has none is the other side of the account. */
    private void requireNoOtherSide(int amount) {
        Predicate<String> isSome = cell -> cell.matches(".*[1-9].*");
        for (int at : such(other -> Math.abs(other - amount) == 1 && isFree(other))) {
            Check.argument(
                    !any(
                                    at,
                                    isSome.or(cell -> cell.equals("-")
                                            && isFilled(at)
                                            && values(at).count() == 1))
                            || dated.stream().anyMatch(row -> isSome.test(row.at(at)) == isSome.test(row.at(amount))),
                    "%s and %s may be the two sides of the account; name them with --column credit=NUMBER and --column debit=NUMBER, or add --column debit=none",
                    name(amount),
                    name(at));
        }
    }

    private void requireOne(Column column) {
        List<Integer> filled =
                of(column).stream().filter(at -> any(at, cell -> true)).toList();
        for (int at : filled) {
            Check.argument(
                    dated.stream().allMatch(row -> row.at(at).equals(row.at(filled.get(0)))),
                    "both %s and %s may be the %s; choose that in the currency of the account, with --column %s=%s or =%s",
                    name(filled.get(0)),
                    name(at),
                    Slug.of(column),
                    Slug.of(column),
                    filled.get(0) + 1,
                    at + 1);
        }
    }

    /** The day from which interest counts stands for the day of the booking only if the file has no other. */
    private void date() {
        keep(Column.DATE, at -> dated.isEmpty() || any(at, DateColumn::mayBeDate));
        found.put(
                Column.DATE,
                of(Column.DATE).stream()
                        .sorted(Comparator.comparing(at -> BankWords.VALUE_DATE.is(headed.heading(at))))
                        .toList());
        int date = of(Column.DATE).get(0);
        if (!chosen.containsKey(Column.DATE) && BankWords.VALUE_DATE.is(headed.heading(date))) {
            for (int at : such(other -> isFree(other) && any(other, DAY.asMatchPredicate()))) {
                Check.argument(
                        dated.stream().allMatch(row -> row.at(at).equals(row.at(date))),
                        "%s or %s is the day of the booking; choose one, as in --column date=%s",
                        name(at),
                        name(date),
                        at + 1);
            }
        }
    }

    /** Under "Counterparty" some banks have account numbers, and under "Name" the holder of the account. */
    private void payer() {
        boolean isOfTeam = !such(at -> BankWords.TEAM.is(headed.heading(at))).isEmpty();
        keep(Column.PAYER, at -> !isOfTeam || !headed.heading(at).equalsIgnoreCase("payer"));
        for (Column column : List.of(Column.PAYER, Column.PAYEE)) {
            keep(column, at -> !all(at, cell -> !isName(cell)));
            found.put(
                    column,
                    of(column).stream()
                            .sorted(Comparator.comparing(this::isVague))
                            .limit(1)
                            .toList());
        }
        Check.argument(
                !of(Column.PAYER).isEmpty() || !of(Column.REFERENCE).isEmpty(),
                "the column '%s' has no names; choose that of the payer with --column payer=HEADING or its number",
                headed.heading(Column.PAYER));
    }

    /** Without signs, each column that may hold the direction must be understood. */
    private void directions(boolean isSigned, List<Integer> currencies) {
        Predicate<String> isKnown = cell -> isIncoming(cell).isPresent();
        if (isSigned) {
            keep(Column.DIRECTION, at -> any(at, isKnown));
            add(
                    Column.DIRECTION,
                    at -> isFree(at)
                            && isFilled(at)
                            && all(at, isKnown)
                            && values(at).count() > 1);
            return;
        }
        keep(Column.DIRECTION, at -> !isVague(at) || all(at, isKnown));
        add(
                Column.DIRECTION,
                at -> all(at, isKnown)
                        && !isKindOfCard(at)
                        && (isFree(at) || (isFilled(at) && values(at).count() > 1))
                        && any(at, cell -> !cell.equals("-")));
        if (of(Column.DIRECTION).isEmpty()) {
            add(
                    Column.DIRECTION,
                    at -> isFree(at)
                            && !currencies.contains(at)
                            && !isKindOfCard(at)
                            && !any(at, BankWords.CARD::is)
                            && (any(at, isKnown) || mayBeDirection(at)));
        }
    }

    private boolean isKindOfCard(int at) {
        return isOfCards() && any(at, cell -> cell.matches("(?i)credit|debit"));
    }

    /** Whether it lists payments that were taken by card: a column has their brands, and none has balances. */
    boolean isOfCards() {
        return of(Column.BALANCE).isEmpty()
                && !such(at -> !isText(at) && all(at, BankWords.CARD::is)).isEmpty();
    }

    private boolean mayBeDirection(int at) {
        long count = values(at).count();
        return (headed.positionsOf(Column.DIRECTION).contains(at) && (count > 1 || any(at, BankWords.OUTGOING::isIn)))
                || (count == 2 && isFilled(at) && !any(at, BankColumns::isState) && all(at, WORD.asMatchPredicate()))
                || (count == 1 && all(at, cell -> cell.length() == 1 && Character.isLetter(cell.charAt(0))));
    }

    /** Empty for a word that tells no direction. */
    Optional<Boolean> isIncoming(String cell) {
        boolean isIncoming = cell.equals("+") || BankWords.INCOMING.is(cell);
        return Optional.ofNullable(words.get(cell))
                .or(() -> Optional.of(isIncoming)
                        .filter(any -> isIncoming || cell.equals("-") || BankWords.OUTGOING.is(cell)));
    }

    /** As messages name a column. */
    String name(int at) {
        return "column " + (at + 1)
                + (headed.heading(at).isEmpty() ? "" : " ('" + Printable.of(headed.heading(at), 40) + "')");
    }

    static boolean isNegative(String cell) {
        return cell.length() <= AmountColumn.CHARACTERS_MAX
                && AmountColumn.Written.of(cell).isNegative()
                && !AmountColumn.Written.of(cell).isZero();
    }

    static boolean isDay(String cell) {
        return DAY.matcher(cell).matches();
    }

    static boolean isName(String cell) {
        return !IBAN.matcher(cell).matches()
                && (NAME.matcher(cell).find() || WORD.matcher(cell).matches());
    }

    private static boolean isState(String cell) {
        return BankWords.SETTLED.is(cell) || BankWords.UNSETTLED.is(cell);
    }

    private boolean isVague(int at) {
        return BankWords.VAGUE.is(headed.heading(at));
    }

    private boolean isFree(int at) {
        return found.values().stream().noneMatch(taken -> taken.contains(at))
                && !BankWords.OWN_ACCOUNT.is(headed.heading(at));
    }

    private boolean isText(int at) {
        return of(Column.REFERENCE).contains(at) || of(Column.PAYER).contains(at);
    }

    private boolean isFilled(int at) {
        return dated.stream().noneMatch(row -> row.at(at).isEmpty());
    }

    private Stream<String> values(int at) {
        return dated.stream()
                .map(row -> row.at(at))
                .filter(cell -> !cell.isEmpty())
                .distinct();
    }

    private boolean any(int at, Predicate<String> test) {
        return values(at).anyMatch(test);
    }

    /** False for an empty column. */
    private boolean all(int at, Predicate<String> test) {
        return values(at).findAny().isPresent() && values(at).allMatch(test);
    }

    private List<Integer> of(Column column) {
        return found.getOrDefault(column, List.of());
    }

    private List<Integer> such(IntPredicate test) {
        return IntStream.range(0, width).filter(test).boxed().toList();
    }

    private void keep(Column column, IntPredicate test) {
        if (!chosen.containsKey(column)) {
            found.put(column, of(column).stream().filter(test::test).toList());
        }
    }

    private void add(Column column, IntPredicate test) {
        if (!chosen.containsKey(column)) {
            found.put(
                    column,
                    Stream.concat(of(column).stream(), such(test).stream())
                            .distinct()
                            .toList());
        }
    }
}
