package org.kindling.cli.list.bank;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.list.csv.DateColumn;
import org.kindling.cli.list.csv.Table;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;

/** Reads a bank's statement (ISO 20022 camt.053), report (052) or notification (054), in any of their versions. */
final class Camt {
    private final BankFile.Terms terms;
    private final List<BankRow> rows = new ArrayList<>();

    /** The statements of each account that have balances. */
    private final Map<String, List<Period>> periods = new HashMap<>();

    private final Set<List<?>> contents = new HashSet<>();
    private boolean hasAllBalances = true;

    /** @param day of its last balance, as it is written */
    private record Period(String id, String day, long opening, long closing) {}

    private Camt(BankFile.Terms terms) {
        this.terms = terms;
    }

    static BankFile read(byte[] content, BankFile.Terms terms) {
        List<XmlElement> statements = XmlElement.parse(content)
                .all(
                        "Document/BkToCstmrStmt/Stmt",
                        "Document/BkToCstmrAcctRpt/Rpt",
                        "Document/BkToCstmrDbtCdtNtfctn/Ntfctn");
        Check.argument(!statements.isEmpty(), "it is CAMT without a statement; export CAMT.053 or CSV at the bank");
        Camt reader = new Camt(terms);
        statements.forEach(reader::statement);
        return new BankFile(
                BankRow.withPartiesOfReturns(
                        reader.rows,
                        statements.stream()
                                .flatMap(each -> each.texts("Acct/Ownr/Nm").stream())
                                .toList()),
                reader.opening(),
                statements.get(0).name(),
                List.of("CAMT: the number of a transaction stands for its line"));
    }

    private void statement(XmlElement statement) {
        int first = rows.size();
        for (XmlElement entry : statement.all("Ntry")) {
            try {
                rows.addAll(entry(entry));
            } catch (IllegalArgumentException e) {
                rows.add(BankRow.bad(rows.size() + 1, texts(entry, entry, ""), e));
            }
            Check.argument(
                    rows.size() <= Table.ROWS_MAX, "it has more than %s rows; export a shorter period", Table.ROWS_MAX);
        }
        List<BankRow> own = rows.subList(first, rows.size());
        String account = statement.text("Acct/Id/IBAN", "Acct/Id/Othr/Id");
        String id = Printable.of(statement.text("Id"), 40);
        Optional<Long> before = balance(statement, "OPBD").or(() -> balance(statement, "PRCD"));
        Optional<Long> after = balance(statement, "CLBD");
        List<?> entries =
                own.stream().map(row -> List.of(row.subject(), row.transfer())).toList();
        Check.argument(
                own.isEmpty() || contents.add(List.of(account, statement.text("Id"), before, entries)),
                "it has statement '%s' twice; download it from the bank again",
                id);
        if (before.isEmpty() || after.isEmpty() || own.stream().anyMatch(BankRow::isBad)) {
            hasAllBalances = false;
            return;
        }
        long reached = before.get()
                + own.stream()
                        .flatMap(row -> row.transfer().stream())
                        .mapToLong(BankRow.Transfer::change)
                        .sum();
        Check.argument(
                reached == after.get(),
                "the opening balance and the entries of statement '%s' give %s, but its closing balance is %s; download it from the bank again, without a filter",
                id,
                terms.unit().text(reached),
                terms.unit().text(after.get()));
        String day = statement.texts("Bal/Dt/Dt", "Bal/Dt/DtTm").stream()
                .max(Comparator.naturalOrder())
                .orElse("");
        periods.computeIfAbsent(account, any -> new ArrayList<>()).add(new Period(id, day, before.get(), reached));
    }

    /** Of all accounts together. */
    private Optional<Long> opening() {
        return hasAllBalances
                ? Optional.of(periods.values().stream().mapToLong(this::opening).sum())
                : Optional.empty();
    }

    /** Statements of one day may come in either order. */
    private long opening(List<Period> listed) {
        List<Period> forwards = new ArrayList<>(listed);
        List<Period> backwards = new ArrayList<>(listed);
        Collections.reverse(backwards);
        forwards.sort(Comparator.comparing(Period::day));
        backwards.sort(Comparator.comparing(Period::day));
        Optional<Integer> gap = gap(forwards);
        if (gap.isPresent() && gap(backwards).isPresent()) {
            Period earlier = forwards.get(gap.get() - 1);
            Period later = forwards.get(gap.get());
            throw new IllegalArgumentException("statement '" + earlier.id() + "' closes with "
                    + terms.unit().text(earlier.closing()) + ", but '" + later.id() + "' opens with "
                    + terms.unit().text(later.opening()) + "; download the period from the bank again, without a gap");
        }
        return (gap.isEmpty() ? forwards : backwards).get(0).opening();
    }

    private static Optional<Integer> gap(List<Period> ordered) {
        return IntStream.range(1, ordered.size())
                .filter(at -> ordered.get(at - 1).closing() != ordered.get(at).opening())
                .boxed()
                .findFirst();
    }

    private Optional<Long> balance(XmlElement statement, String code) {
        return statement.all("Bal").stream()
                .filter(balance -> balance.text("Tp/CdOrPrtry/Cd").equals(code))
                .findFirst()
                .flatMap(balance -> units(balance, "Amt").map(units -> sign(balance) * units));
    }

    /** A batch is a row for each of its transactions. */
    private List<BankRow> entry(XmlElement entry) {
        int line = rows.size() + 1;
        List<XmlElement> parts = entry.all("NtryDtls/TxDtls");
        XmlElement only = parts.size() == 1 ? parts.get(0) : entry;
        String state = entry.text("Sts/Cd", "Sts/Prtry", "Sts");
        if (List.of("PDNG", "INFO", "FUTR").contains(state)) {
            return List.of(BankRow.unsettled(line, texts(entry, only, "Dbtr")));
        }
        Check.argument(state.equals("BOOK"), "the state '%s' is unknown", Printable.of(state, 40));
        Optional<Long> total = units(entry, "Amt").map(units -> sign(entry) * units);
        if (total.isEmpty()) {
            String currency = entry.all("Amt").stream()
                    .map(XmlElement::currency)
                    .findFirst()
                    .orElse("");
            Check.argument(!currency.isEmpty(), "no amount with a currency");
            return List.of(BankRow.foreign(line, texts(entry, only, "Dbtr"), currency, terms));
        }
        if (parts.size() < 2) {
            return List.of(row(line, entry, only, total.get(), 0));
        }
        List<BankRow> batch = new ArrayList<>();
        Map<List<?>, Integer> alike = new HashMap<>();
        long sum = 0;
        for (XmlElement part : parts) {
            long units = sign(part.text("CdtDbtInd").isEmpty() ? entry : part)
                    * units(part, "Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/InstdAmt/Amt")
                            .orElse(0L);
            sum += units;
            batch.add(row(
                    line + batch.size(),
                    entry,
                    part,
                    units,
                    alike.merge(List.of(id(entry, part), units), 1, Integer::sum)));
        }
        Check.argument(
                sum == total.get(),
                "the parts of this batch give %s, and not %s; book them by hand",
                terms.unit().text(sum),
                terms.unit().text(total.get()));
        return List.copyOf(batch);
    }

    private static String id(XmlElement entry, XmlElement part) {
        return BankWords.id(entry.text("AcctSvcrRef")) + BankWords.id(part.text("Refs/AcctSvcrRef"));
    }

    /** @param number among the parts of its batch with this id and amount; 0 without a batch */
    private BankRow row(int line, XmlElement entry, XmlElement part, long units, int number) {
        boolean isReturn = List.of("true", "1").contains(entry.text("RvslInd"))
                || !part.all("RtrInf").isEmpty()
                || List.of("UPDD", "RRTN").contains(entry.text("BkTxCd/Domn/Fmly/SubFmlyCd"));
        BankRow.Texts texts = texts(entry, part, units > 0 ? "Dbtr" : "Cdtr");
        long fee = units(part, "AmtDtls/InstdAmt/Amt")
                .filter(original -> isReturn && original > 0 && original < -units)
                .map(original -> -units - original)
                .orElse(0L);
        String id = id(entry, part);
        String idKind = (number > 0 ? "/batch" : "")
                + (id.equals(id(entry, entry)) ? "" : id(entry, entry).isEmpty() ? "/part" : "/both");
        String day = entry.text("BookgDt/Dt", "BookgDt/DtTm");
        LocalDate date = new DateColumn(List.of(), Optional.empty()).date(day.substring(0, Math.min(10, day.length())));
        return BankRow.of(
                line,
                texts,
                new BankRow.Transfer(
                        date,
                        units + fee,
                        fee,
                        id.isEmpty() || number <= 1 ? id : id + "/" + number,
                        isReturn,
                        idKind));
    }

    private static String names(XmlElement part, String side) {
        return Stream.of(side, "Ultmt" + side)
                .flatMap(role -> part.texts("RltdPties/" + role + "/Nm", "RltdPties/" + role + "/Pty/Nm").stream())
                .distinct()
                .collect(Collectors.joining(" / "));
    }

    private static BankRow.Texts texts(XmlElement entry, XmlElement part, String side) {
        String party = names(part, side);
        List<String> own =
                part.texts("RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/AddtlRmtInf", "AddtlTxInf");
        boolean needsMore = party.isEmpty() && entry.all("NtryDtls/TxDtls").size() < 2;
        return new BankRow.Texts(
                party,
                Stream.concat(own.stream(), needsMore ? entry.texts("AddtlNtryInf").stream() : Stream.empty())
                        .toList(),
                Map.of(),
                "",
                List.of(),
                names(part, side.equals("Dbtr") ? "Cdtr" : "Dbtr"),
                Optional.empty(),
                new BankRow.Readings(
                        List.of(),
                        EarlierReadings.days(
                                entry.texts("ValDt/Dt", "ValDt/DtTm"), new DateColumn(List.of(), Optional.empty())),
                        List.of()));
    }

    private static int sign(XmlElement element) {
        String direction = element.text("CdtDbtInd");
        Check.argument(
                direction.equals("CRDT") || direction.equals("DBIT"), "an amount is neither a credit nor a debit");
        return direction.equals("CRDT") ? 1 : -1;
    }

    /** The first amount in the currency of the network. */
    private Optional<Long> units(XmlElement parent, String... paths) {
        return parent.all(paths).stream()
                .filter(amount -> !amount.currency().isEmpty()
                        && AmountColumn.isSameCurrency(amount.currency(), terms.currency()))
                .findFirst()
                .map(amount -> {
                    Check.argument(
                            amount.content().matches("\\d{1,18}\\.?|\\d{0,18}\\.\\d{1,5}"),
                            "'%s' is not an amount",
                            Printable.of(amount.content(), 40));
                    return terms.unit()
                            .parse(new BigDecimal(amount.content())
                                    .stripTrailingZeros()
                                    .toPlainString());
                });
    }
}
