package org.kindling.cli.list.bank;

import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.list.csv.AmountColumn.Written;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.DateColumn;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.list.csv.Words;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;

/** Reads a bank's table. A row is a transfer only if its date, state, currency and direction are established. */
final class BankTable {
    private static final List<Column> MONEY = List.of(Column.AMOUNT, Column.CREDIT, Column.DEBIT);
    static final int COMPLETION_DAYS_MAX = 7;
    private static final String GIVEN_BACK =
            " says that money was given back; --skip the rows of both the payment and its refunds, and then book the rest by hand, or reverse that part if the row was imported before";
    private static final Pattern NUMBER = Pattern.compile("[^\\d]{0,6}\\d[\\d.,' ’]*[^\\d]{0,6}");
    private static final Pattern PENDING =
            Pattern.compile("(?i)^\\W?(pending|vorgemerkt|en attente|pendiente) ?[-:)\\]]");
    /** The groups of digits in India. */
    private static final Pattern LAKHS = Pattern.compile("\\d,\\d\\d,\\d{3}\\.\\d");

    private static final Pattern STATED_CURRENCY =
            Pattern.compile("(?:^|\\d ?|: ?|\\()([A-Z]{3}|\\p{Sc})(?:\\)|$| ?-?\\d+[.,'])");

    private final BankFile.Terms terms;
    private final BankColumns columns;
    private final BankColumns.Judged judged;
    private final Table table;
    private final EarlierReadings earlier;
    private final List<Table.Row> rows;
    private final Set<Integer> balanceLines;
    private final AmountColumn amounts;
    private final DateColumn dates;
    private final List<String> statedCurrencies;
    private final boolean areDebitsNegative;
    private final TableDirections directions;
    private final List<Integer> rest;
    private final Optional<BankFile.Doubt> unknownUnit;
    private final List<Integer> impacts;
    private final List<Integer> refunds;
    private final ProviderKinds kinds;
    private final Optional<Integer> fee;
    private final Optional<Integer> sendingFee;
    private final List<Integer> states;
    private boolean isComplete = true;

    private BankTable(Table headed, Map<Column, String> chosen, BankFile.Terms terms) {
        this.terms = terms;
        this.balanceLines = headed.rows().stream()
                .filter(row -> row.cell(Column.PAYER).isEmpty() || isBalance(row.cell(Column.PAYER)))
                .filter(row -> row.all().stream().anyMatch(BankTable::isBalance))
                .map(Table.Row::line)
                .collect(Collectors.toSet());
        List<Table.Row> dated = headed.rows().stream()
                .filter(row -> hasAmount(row)
                        && !balanceLines.contains(row.line())
                        && row.cells(Column.DATE).stream().anyMatch(DateColumn::mayBeDate))
                .toList();
        this.columns = new BankColumns(headed, chosen, terms.directions(), dated);
        this.judged = columns.judged();
        this.table = judged.table();
        this.rows = table.rows();
        this.amounts = new AmountColumn(
                terms.unit(),
                MONEY.stream().flatMap(column -> table.cells(column).stream()).toList());
        this.earlier = new EarlierReadings(table, chosen, terms, amounts);
        this.dates = new DateColumn(table.cells(Column.DATE), terms.order());
        this.statedCurrencies = chosen.containsKey(Column.CURRENCY) ? List.of() : statedCurrencies(table);
        this.areDebitsNegative = table.cells(Column.DEBIT).stream()
                        .filter(cell -> cell.matches(".*[1-9].*"))
                        .mapToInt(cell -> BankColumns.isNegative(cell) ? 1 : -1)
                        .sum()
                > 0;
        boolean isDirectionChosen = chosen.containsKey(Column.DIRECTION);
        this.unknownUnit = TableDoubts.ofUnit(table, terms.currency())
                .filter(any -> !table.has(Column.CURRENCY) && !chosen.containsKey(Column.CURRENCY));
        this.rest = columns.rest();
        this.impacts = IntStream.range(0, table.width())
                .filter(at -> !isDirectionChosen && isImpact(at, dated))
                .boxed()
                .toList();
        this.kinds = new ProviderKinds(
                table,
                dated,
                this::balance,
                terms.paymentKinds(),
                !impacts.isEmpty() || !judged.isSigned() && columns.isOfCards());
        this.directions = new TableDirections(columns, judged, kinds, dated, isDirectionChosen);
        this.fee = table.positionsOf(Column.FEE).stream()
                .findFirst()
                .or(() -> kinds.fee().filter(any -> !chosen.containsKey(Column.FEE)));
        this.sendingFee = kinds.headed(BankWords.SENDING_FEE).filter(any -> !chosen.containsKey(Column.FEE));
        this.states = columns.states();
        this.refunds = refunds(table);
        Check.argument(
                terms.order().isPresent()
                        || !DateColumn.mayBeginWithYear(table.cells(Column.DATE), Year.now(ZoneOffset.UTC)),
                "the dates may begin with the year; add --date-order ymd, dmy or mdy");
    }

    private static List<Integer> refunds(Table table) {
        return IntStream.range(0, table.width())
                .filter(at -> BankWords.REFUNDED.isIn(table.heading(at)))
                .filter(at -> MONEY.stream()
                        .noneMatch(column -> table.positionsOf(column).contains(at)))
                .boxed()
                .toList();
    }

    private static List<String> statedCurrencies(Table table) {
        return Stream.concat(
                        Stream.of(table.heading(Column.BALANCE).replace(" ", ": ")),
                        table.titles().stream().flatMap(row -> row.all().stream()))
                .flatMap(cell -> STATED_CURRENCY.matcher(cell).results())
                .flatMap(code -> AmountColumn.currencyIn(code.group(1)).stream())
                .distinct()
                .toList();
    }

    /** By its heading, or by directions beside a word for none. */
    private boolean isImpact(int at, List<Table.Row> dated) {
        List<String> cells = dated.stream()
                .map(row -> row.at(at))
                .filter(cell -> !cell.isEmpty())
                .distinct()
                .toList();
        List<String> others =
                cells.stream().filter(cell -> !BankWords.MEMO.is(cell)).toList();
        return BankWords.IMPACT.is(table.heading(at))
                ? !cells.isEmpty()
                : !others.isEmpty()
                        && others.size() < cells.size()
                        && others.stream()
                                .allMatch(cell -> columns.isIncoming(cell).isPresent());
    }

    static BankFile read(Table headed, Map<Column, String> chosen, BankFile.Terms terms) {
        return new BankTable(headed, chosen, terms).file(!Table.NONE.equals(chosen.get(Column.BALANCE)));
    }

    private BankFile file(boolean checksBalances) {
        TableBalances balances = new TableBalances(table, balanceLines, this::balance, terms.unit());
        List<BankRow> written =
                IntStream.range(0, rows.size()).mapToObj(this::row).toList();
        // Where the fee of a payment is negative, a positive one is refunded.
        boolean areFeesSigned = written.stream()
                .flatMap(row -> row.transfer().stream())
                .anyMatch(known -> known.units() > 0 && known.fee() < 0);
        LongUnaryOperator likeliest = areFeesSigned ? fee -> -fee : Math::abs;
        List<BankRow> read = withFees(written, likeliest);
        List<String> notes = new ArrayList<>(table.description());
        fee.filter(any -> !table.has(Column.FEE)).ifPresent(at -> notes.add("the fees are in " + columns.name(at)));
        Optional<Long> opening = Optional.empty();
        requireDates();
        if (checksBalances && isComplete) {
            // A fee has either sign, or is a part of the amount already.
            read = Stream.<LongUnaryOperator>of(likeliest, Math::abs, fee -> -fee, fee -> fee, fee -> 0)
                    .limit(fee.isPresent() ? Long.MAX_VALUE : 1)
                    .map(taken -> withFees(written, taken))
                    .flatMap(each -> Stream.of(each, withHolds(each, -1), withHolds(each, 1)))
                    .filter(balances::confirm)
                    .findFirst()
                    .orElse(read);
        }
        read = balances.withoutUnconfirmed(balances.withoutRepeats(read));
        if (checksBalances && isComplete) {
            opening = balances.opening(read);
            Optional<Long> atTop = opening.isEmpty() ? TableBalances.unlabelledOpening(read) : Optional.empty();
            if (atTop.isPresent()) {
                opening = atTop;
                read = TableBalances.withoutEnds(read);
            }
        } else if (table.has(Column.BALANCE)) {
            notes.add("warning: the balances are not checked, because a row cannot be read");
        }
        if (!judged.isSigned()
                && !table.has(Column.DIRECTION)
                && !terms.directions().containsKey("+")) {
            notes.add("no amount is negative and no column tells a direction, so all rows count as incoming");
        }
        // The mark of an id has the date and the amount, too.
        String source = Stream.of(Column.ID, Column.DATE, Column.AMOUNT, Column.CREDIT)
                .map(column -> table.heading(column).isEmpty()
                        ? table.positionsOf(column).toString()
                        : Words.stable(table.heading(column)))
                .collect(Collectors.joining(" "));
        List<BankRow> all = BankRow.withPartiesOfReturns(read, List.of());
        boolean isOfProvider = table.has(Column.FEE) || kinds.isOfProvider();
        return new BankFile(
                isOfProvider ? BankRow.withReleases(all, kinds.isOfProvider()) : all,
                opening,
                source,
                notes,
                doubts(read, balances, opening.isPresent()));
    }

    /** Call it after the rows are read. With states, all of them may be pending. */
    private void requireDates() {
        List<String> cells = table.cells(Column.DATE);
        boolean hasTransfers = rows.stream()
                .anyMatch(row -> hasAmount(row) && !balanceLines.contains(row.line()) && !row.isSumOrComment());
        boolean hasDates = cells.stream().anyMatch(cell -> DateColumn.mayBeDate(cell) || isComplete && !cell.isEmpty());
        Check.argument(
                !hasTransfers || hasDates || isComplete && table.has(Column.STATUS),
                "the column '%s' has no dates; choose another with --column date=HEADING",
                table.heading(Column.DATE));
    }

    /** @param addsUp whether balances confirm the amounts */
    private Map<Integer, BankFile.Doubt> doubts(List<BankRow> read, TableBalances balances, boolean addsUp) {
        Map<Integer, BankFile.Doubt> doubts = new TreeMap<>(addsUp ? Map.of() : TableDoubts.copies(rows, read));
        TableRefunds.doubts(rows, read, directions.isOfCard(), kinds.isOfProvider() || columns.isOfCards())
                .forEach((line, doubt) -> doubts.merge(line, doubt, BankFile.Doubt::and));
        unknownUnit.ifPresent(doubt -> read.forEach(row -> doubts.merge(row.line(), doubt, BankFile.Doubt::and)));
        directions
                .doubts(read, addsUp, balances.rise(read))
                .forEach((line, doubt) -> doubts.merge(line, doubt, BankFile.Doubt::and));
        columns.unread()
                .filter(any -> !addsUp && columns.mayHideStates())
                .map(TableDoubts::noState)
                .or(() -> Optional.of(TableDoubts.NO_BALANCE)
                        .filter(any -> !addsUp && states.isEmpty() && balances.areAwaited(read)))
                .ifPresent(doubt -> read.forEach(row -> doubts.merge(row.line(), doubt, BankFile.Doubt::and)));
        return doubts;
    }

    /**
     * With the pending rows that move the balance, as the holds of PayPal do.
     *
     * @param before where the preceding row is: -1 for above, 1 for below
     */
    private List<BankRow> withHolds(List<BankRow> read, int before) {
        List<BankRow> all = new ArrayList<>(read);
        for (int at = 0; at < rows.size(); at++) {
            Table.Row row = rows.get(at);
            String previous = at + before < 0 || at + before == rows.size()
                    ? ""
                    : rows.get(at + before).cell(Column.BALANCE);
            if (read.get(at).isUnsettled() && !List.of("", previous).contains(row.cell(Column.BALANCE))) {
                try {
                    long units = signed(row.cell(money(row)));
                    all.set(
                            at,
                            read.get(at)
                                    .held(
                                            dates.date(row.cell(Column.DATE)),
                                            money(row) == Column.DEBIT ? -Math.abs(units) : units));
                } catch (IllegalArgumentException unreadable) {
                    return read;
                }
            }
        }
        return all;
    }

    private static List<BankRow> withFees(List<BankRow> written, LongUnaryOperator taken) {
        return written.stream()
                .map(row -> row.transfer()
                        .filter(known -> known.fee() != 0)
                        .map(known -> BankRow.of(
                                row.line(),
                                row.texts(),
                                new BankRow.Transfer(
                                        known.date(),
                                        known.units(),
                                        taken.applyAsLong(known.fee()),
                                        known.id(),
                                        known.isReturn())))
                        .orElse(row))
                .toList();
    }

    private Optional<Long> balance(String cell) {
        try {
            return Optional.of(cell).filter(NUMBER.asMatchPredicate()).map(this::signed);
        } catch (IllegalArgumentException noAmount) {
            return Optional.empty();
        }
    }

    private BankRow row(int index) {
        Table.Row row = rows.get(index);
        BankRow.Texts texts = texts(index, Column.PAYER);
        String date = row.cell(Column.DATE);
        boolean isDated = DateColumn.mayBeDate(date);
        if (hasState(row, BankWords.UNSETTLED) || (!isDated && BankWords.UNSETTLED.isIn(date))) {
            return unsettled(row, texts);
        }
        if (balanceLines.contains(row.line())
                || (!isDated && (!hasAmount(row) || row.isSumOrComment() || BankWords.BALANCE.isIn(date)))) {
            return BankRow.ignored(row.line(), texts, "no transaction");
        }
        if (date.isEmpty()) {
            return BankRow.ignored(
                    row.line(),
                    texts,
                    (texts.party() + texts.text()).isEmpty() ? "a sum" : "without a date, so not booked by the bank");
        }
        try {
            return transfer(index, texts);
        } catch (IllegalArgumentException e) {
            isComplete = false;
            return BankRow.bad(row.line(), texts, e);
        }
    }

    private boolean hasState(Table.Row row, BankWords words) {
        return states.stream().map(row::at).anyMatch(words::isIn);
    }

    /** A failed row may have lost the day of its completion, and kept that of its start. */
    private static String dayOfFailure(Table.Row row) {
        String own = row.cell(Column.DATE);
        return own.isEmpty()
                ? row.all().stream().filter(BankColumns::isDay).findFirst().orElse("")
                : own;
    }

    private BankRow unsettled(Table.Row row, BankRow.Texts texts) {
        try {
            long units = hasState(row, BankWords.FAILED) ? signed(row.cell(money(row))) : 0;
            if (units <= 0) {
                return BankRow.unsettled(row.line(), texts);
            }
            LocalDate first = dates.date(dayOfFailure(row));
            return BankRow.failed(
                    row.line(),
                    texts,
                    first.datesUntil(first.plusDays(row.cell(Column.DATE).isEmpty() ? COMPLETION_DAYS_MAX : 1))
                            .map(day -> new BankRow.Transfer(
                                    day, units, 0, BankWords.id(row.cell(Column.ID)), /* isReturn= */ false))
                            .toList());
        } catch (IllegalArgumentException unreadable) {
            return BankRow.unsettled(row.line(), texts);
        }
    }

    private BankRow transfer(int index, BankRow.Texts texts) {
        Table.Row row = rows.get(index);
        row.requireAligned();
        if (!hasAmount(row) && BankWords.BALANCE.isIn(texts.text())) {
            return BankRow.ignored(row.line(), texts, "no transaction");
        }
        Check.argument(
                hasAmount(row) || number(row, fee) != 0,
                "no amount; if another column has it, name that with --column debit=NUMBER or credit=NUMBER");
        if (movesNoMoney(row)) {
            return BankRow.ignored(row.line(), texts, "it does not change the balance");
        }
        requireSettled(row);
        Column money = money(row);
        String currency = currency(row, money);
        if (!isOwn(currency)) {
            return BankRow.foreign(row.line(), texts, currency, terms);
        }
        Written amount = Written.of(row.cell(money));
        boolean isAgainstColumn =
                money != Column.AMOUNT && amount.isNegative() != (money == Column.DEBIT && areDebitsNegative);
        boolean isIncoming = amount.isZero()
                || directions.isIncoming(row, money == Column.DEBIT ? isAgainstColumn : !amount.isNegative());
        if (!isIncoming
                && terms.unit().decimals() < 2
                && balance(row.cell(money)).isEmpty()) {
            isComplete = false;
            return BankRow.ignored(row.line(), texts, "outgoing, with more decimals than the network has");
        }
        if (isIncoming) {
            requireNoRefund(row);
        }
        long units = Math.abs(signed(row.cell(money)));
        long charged = number(row, fee.or(() -> sendingFee.filter(any -> !isIncoming)));
        if (!isIncoming && takesOnlyNet(row, units, charged)) {
            units -= charged;
            charged = 0;
        }
        boolean isReturn = isAgainstColumn
                || isIncoming && row.all().stream().anyMatch(BankWords.RELEASE::isIn)
                || BankWords.RETURN.isIn(
                        texts.text() + " " + String.join(" ", texts.others().values()));
        return BankRow.of(
                row.line(),
                isIncoming || row.cell(Column.PAYEE).isEmpty() ? texts : texts(index, Column.PAYEE),
                new BankRow.Transfer(
                        dates.date(row.cell(Column.DATE)),
                        isIncoming ? units : -units,
                        charged,
                        BankWords.id(row.cell(Column.ID)),
                        isReturn));
    }

    private void requireSettled(Table.Row row) {
        // A payer can write that, too.
        Check.argument(
                !row.cell(Column.BALANCE).isEmpty()
                        || row.cells(Column.REFERENCE).stream().noneMatch(PENDING.asPredicate()),
                "its text calls it pending; --skip it, or if the bank has booked it, change that text");
        // With balances, what was given back has a row of its own. An outgoing row is that refund.
        Check.argument(
                table.has(Column.BALANCE) || !hasState(row, BankWords.REFUNDED) || directions.looksOutgoing(row),
                "its state%s",
                GIVEN_BACK);
        for (int at : table.positionsOf(Column.STATUS)) {
            Check.argument(
                    row.at(at).isEmpty() || BankWords.SETTLED.is(row.at(at)),
                    "the state '%s' in %s is unknown; --skip each such row that has moved no money; if the others are booked, add --column status=none",
                    Printable.of(row.at(at), 40),
                    columns.name(at));
        }
    }

    /** A payout without a sign may repeat the amount and the fee of its sale. */
    private boolean takesOnlyNet(Table.Row row, long units, long charged) {
        Optional<Integer> net = fee.map(at -> at + 1)
                .filter(at -> !table.positionsOf(Column.BALANCE).contains(at));
        return !judged.isSigned() && charged > 0 && units - charged == number(row, net);
    }

    /** 0 without one. */
    private long number(Table.Row row, Optional<Integer> column) {
        return column.map(row::at).flatMap(this::balance).orElse(0L);
    }

    private boolean movesNoMoney(Table.Row row) {
        if (impacts.stream().map(row::at).anyMatch(BankWords.MEMO::is)
                || row.all().stream()
                        .filter(cell -> !row.cells(Column.REFERENCE).contains(cell))
                        .anyMatch(BankWords.ITEM::is)) {
            return true;
        }
        for (int at : impacts) {
            Check.argument(
                    columns.isIncoming(row.at(at)).isPresent(),
                    "%s tells no direction; --skip the row if it moves no money, or add --column direction=none if all rows do",
                    columns.name(at));
        }
        return false;
    }

    private void requireNoRefund(Table.Row row) {
        for (int at : refunds) {
            Check.argument(balance(row.at(at)).orElse(0L) == 0, "%s%s", columns.name(at), GIVEN_BACK);
        }
    }

    /** Some banks have all three columns, and fill the amount also for a debit. */
    private Column money(Table.Row row) {
        List<Column> filled = Stream.of(Column.CREDIT, Column.DEBIT)
                .filter(column -> !Written.of(row.cell(column)).isZero())
                .toList();
        Check.argument(filled.size() < 2, "it has both a credit and a debit");
        Written amount = Written.of(row.cell(Column.AMOUNT));
        Check.argument(
                !filled.isEmpty() || !table.has(Column.CREDIT) || amount.isZero() || amount.isNegative(),
                "its amount is neither a credit nor a debit; name their columns with --column, or add --column credit=none");
        return filled.isEmpty() ? Column.AMOUNT : filled.get(0);
    }

    private String currency(Table.Row row, Column money) {
        String named = table.currency(row, money);
        // Beside "Total (EUR)", a column has the currency in which a purchase was made abroad.
        if (directions.looksOutgoing(row)
                && Written.of(row.cell(money)).currency().isEmpty()
                && AmountColumn.currencyIn(table.heading(money))
                        .filter(this::isOwn)
                        .isPresent()) {
            return terms.currency();
        }
        if (!named.isEmpty()) {
            Check.argument(
                    isOwn(named) || BankFile.isCurrency(named) || named.matches("[A-Z]{3,4}"),
                    "'%s' is no known currency; add --currency with that word, or choose the column with --column currency=NUMBER",
                    Printable.of(named, 40));
            return named;
        }
        for (int at : judged.currencies()) {
            Check.argument(
                    row.at(at).isEmpty() || isOwn(row.at(at)),
                    "%s says %s; if that is the currency of the amount, add --column currency=%s, and otherwise --column currency=none",
                    columns.name(at),
                    row.at(at),
                    at + 1);
        }
        return statedCurrencies.isEmpty() || statedCurrencies.stream().anyMatch(this::isOwn)
                ? terms.currency()
                : statedCurrencies.get(0);
    }

    private boolean isOwn(String currency) {
        return AmountColumn.isSameCurrency(currency, terms.currency());
    }

    private BankRow.Texts texts(int index, Column party) {
        Table.Row row = rows.get(index);
        List<String> references = new ArrayList<>(row.cells(Column.REFERENCE));
        Map<Integer, String> others = new TreeMap<>();
        judged.others().stream().filter(at -> !row.at(at).isEmpty()).forEach(at -> others.put(at + 1, row.at(at)));
        // One further row goes on with the text. Several may be the parts of a batch.
        if (hasAmount(row) && isContinuation(index + 1) && !isContinuation(index + 2)) {
            references.addAll(rows.get(index + 1).cells(Column.REFERENCE));
        }
        return new BankRow.Texts(
                row.cell(party),
                references,
                others,
                rest.stream()
                        .filter(at -> row.cell(party).isEmpty()
                                || !table.positionsOf(Column.PAYEE).contains(at))
                        .map(row::at)
                        .collect(Collectors.joining(" ")),
                details(index),
                row.cell(party == Column.PAYER ? Column.PAYEE : Column.PAYER),
                kinds.unknown(row).or(() -> refund(row)),
                earlier.of(row, hasState(row, BankWords.FAILED) ? dayOfFailure(row) : ""));
    }

    /** The cell that calls an outgoing row a refund. */
    private Optional<String> refund(Table.Row row) {
        return row.all().stream()
                .filter(cell -> BankWords.REFUNDED.is(cell) && directions.looksOutgoing(row))
                .filter(cell -> !row.cells(Column.REFERENCE).contains(cell))
                .findFirst();
    }

    /** The rows without dates below a row, if they have no amounts, or if those add up to its own. */
    private List<String> details(int index) {
        Table.Row row = rows.get(index);
        List<Table.Row> below =
                rows.subList(row.cell(Column.DATE).isEmpty() ? rows.size() : index + 1, rows.size()).stream()
                        .takeWhile(each -> each.cell(Column.DATE).isEmpty() && !balanceLines.contains(each.line()))
                        .toList();
        boolean addsUp = below.stream().mapToLong(this::size).sum() == size(row);
        return below.stream()
                .takeWhile(each -> addsUp || !hasAmount(each))
                .map(each -> String.join(" ", each.all()))
                .toList();
    }

    private long size(Table.Row row) {
        return MONEY.stream()
                .flatMap(column -> balance(row.cell(column)).stream())
                .mapToLong(Math::abs)
                .max()
                .orElse(0);
    }

    private boolean isContinuation(int index) {
        return index < rows.size()
                && rows.get(index).cell(Column.DATE).isEmpty()
                && !hasAmount(rows.get(index))
                && !balanceLines.contains(rows.get(index).line());
    }

    private long signed(String cell) {
        Written amount = Written.of(LAKHS.matcher(cell).find() ? cell.replace(",", "") : cell);
        return amount.isZero() ? 0 : (amount.isNegative() ? -1 : 1) * amounts.units(amount);
    }

    private static boolean hasAmount(Table.Row row) {
        return MONEY.stream().anyMatch(column -> !row.cell(column).isEmpty());
    }

    private static boolean isBalance(String cell) {
        return BankWords.OPENING.is(cell) || BankWords.CLOSING.is(cell) || BankWords.TURNOVER.is(cell);
    }
}
