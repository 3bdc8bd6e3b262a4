package org.kindling.cli.list.csv;

import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Unit;

/** Reads the amounts of one table. Its other cells tell whether {@code 1.250} has a separator of thousands. */
public final class AmountColumn {
    public static final int CHARACTERS_MAX = 64;

    private static final Pattern CURRENCY = Pattern.compile("R?\\p{Sc}|(?<!\\p{L})(?:\\p{L}{3}|kr|zł)(?!\\p{L})");
    private static final Pattern NEGATIVE = Pattern.compile("[-−–](.+)|\\((.+)\\)|(.*\\d) ?(?:[-−]|S|D[RB]?)");
    private static final Pattern POSITIVE = Pattern.compile("^\\+|(?<=\\d) ?(\\+|H|CR?)$");
    private static final Pattern OPEN = Pattern.compile("[1-9]\\d{0,2}([.,])\\d{3}");
    private static final Pattern FRACTION = Pattern.compile("(.*)([.,])(\\d+)");

    private final Unit unit;
    private final Set<String> decimalMarks;

    /**
     * An amount as a cell has it.
     *
     * @param number without sign and currency
     * @param currency a code or a sign; empty text if the cell has none
     */
    public record Written(boolean isNegative, String number, String currency) {
        public static Written of(String cell) {
            Check.argument(cell.length() <= CHARACTERS_MAX, "'%s' is not an amount", Printable.of(cell, 20));
            String currency = currencyIn(cell).orElse("");
            String signed = cell.replace(currency, "").strip();
            Matcher negative = NEGATIVE.matcher(signed);
            boolean isNegative = negative.matches();
            String number = isNegative
                    ? negative.replaceFirst("$1$2$3")
                    : POSITIVE.matcher(signed).replaceAll("");
            return new Written(isNegative, number.strip(), currency);
        }

        public boolean isZero() {
            return number.matches("[-0.,]*");
        }
    }

    public AmountColumn(Unit unit, List<String> cells) {
        this.unit = unit;
        this.decimalMarks = cells.stream()
                .filter(cell -> cell.length() <= CHARACTERS_MAX)
                .flatMap(cell -> decimalMark(Written.of(cell).number()).stream())
                .collect(Collectors.toSet());
    }

    /** The code (ISO 4217) or the sign of a currency in a cell or a heading. */
    public static Optional<String> currencyIn(String text) {
        return CURRENCY.matcher(text)
                .results()
                .map(found -> found.group())
                .filter(found -> found.length() < 3 || isCode(found.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    private static boolean isCode(String text) {
        try {
            return Currency.getInstance(text) != null;
        } catch (IllegalArgumentException unknown) {
            return false;
        }
    }

    /** Whether two codes or signs can mean one currency, as {@code EUR} and {@code €}. */
    public static boolean isSameCurrency(String one, String other) {
        return one.equalsIgnoreCase(other) || isSignOf(one, other) || isSignOf(other, one);
    }

    private static boolean isSignOf(String sign, String code) {
        try {
            return !sign.isEmpty() && new Unit(code.toUpperCase(Locale.ROOT), 0).parse("1" + sign) == 1;
        } catch (IllegalArgumentException other) {
            return false;
        }
    }

    private static Optional<String> decimalMark(String number) {
        Matcher parts = FRACTION.matcher(number);
        if (!parts.matches() || OPEN.matcher(number).matches()) {
            return Optional.empty();
        }
        String last = parts.group(2);
        return Optional.of(parts.group(1).contains(last) ? (last.equals(".") ? "," : ".") : last);
    }

    /** The units, whatever the sign and the currency are. */
    public long units(Written amount) {
        String number = amount.number();
        Check.argument(!number.isEmpty(), "no amount");
        Matcher open = OPEN.matcher(number);
        if (open.matches() && decimalMarks.size() != 1) {
            return unit.parse(number);
        }
        if (open.matches() && !decimalMarks.contains(open.group(1))) {
            return unit.parse(number.replace(open.group(1), ""));
        }
        Matcher parts = FRACTION.matcher(number);
        if (!parts.matches() || parts.group(1).contains(parts.group(2))) {
            return unit.parse(number);
        }
        // Banks write 25,00 also where the network has no decimals.
        String fraction = parts.group(3).replaceFirst("0+$", "");
        Check.argument(
                fraction.length() <= unit.decimals(),
                "'%s' has too many decimals; amounts of this network have %s",
                number,
                unit.decimals());
        boolean isWholePlain = parts.group(1).matches("\\d*");
        String mark = isWholePlain && fraction.length() == 3 ? "." : parts.group(2);
        return unit.parse((parts.group(1).isEmpty() ? "0" : parts.group(1)) + mark + fraction);
    }
}
