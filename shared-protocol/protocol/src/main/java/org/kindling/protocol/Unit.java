package org.kindling.protocol;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How people write the amounts of a network. The ledger and JSON count whole units; the last {@code decimals} digits of
 * that number follow the decimal point.
 *
 * @param symbol such as {@code EUR}; may be empty
 */
public record Unit(String symbol, int decimals) {
    public static final int DECIMALS_MAX = 9;

    private static final Pattern UNGROUPED =
            Pattern.compile("(?=[.,]?\\d)(?<whole>\\d{0,16})(?:[.,](?<fraction>\\d{0,16}))?");

    /** Groups of three digits, whose separator is not that of the decimals. */
    private static final Pattern GROUPED = Pattern.compile(
            "(?<whole>[1-9]\\d{0,2}([., ])\\d{3}(?:\\2\\d{3}){0,4})(?:(?!\\2)[.,](?<fraction>\\d{0,16}))?");

    /** The currencies of each sign. Rationale: what Java and browsers know of signs differs, also between versions. */
    private static final Map<String, List<String>> SIGNS = Map.of(
            "€", List.of("EUR"),
            "£", List.of("GBP"),
            "$", List.of("USD", "CAD", "AUD", "NZD", "MXN", "ARS", "CLP", "COP", "SGD", "HKD"),
            "¥", List.of("JPY", "CNY"),
            "₹", List.of("INR"),
            "R$", List.of("BRL"),
            "kr", List.of("DKK", "ISK", "NOK", "SEK"),
            "zł", List.of("PLN"));

    private static final int SYMBOL_CHARACTERS_MAX = 8;
    private static final int GROUP_DIGITS = 3;

    /** Whole units without a symbol. */
    public static final Unit PLAIN = new Unit("", 0);

    public Unit {
        // Not by Unicode category, which differs between versions of Java and would split the peers.
        Check.argument(
                symbol.codePointCount(0, symbol.length()) <= SYMBOL_CHARACTERS_MAX
                        && symbol.matches("[A-Za-z$\\x{A1}-\\x{10FFFF}]*")
                        && Printable.isPrintable(symbol),
                "a symbol has at most %s letters or currency signs",
                SYMBOL_CHARACTERS_MAX);
        Check.argument(decimals >= 0 && decimals <= DECIMALS_MAX, "a unit has 0 to %s decimals", DECIMALS_MAX);
    }

    /** An amount without the symbol: {@code 25.50}. */
    public String number(long units) {
        return BigDecimal.valueOf(units, decimals).toPlainString();
    }

    /** An amount with the symbol: {@code 25.50 EUR}. */
    public String text(long units) {
        return number(units) + (symbol.isEmpty() ? "" : " " + symbol);
    }

    /**
     * The units of an amount as a person types it: {@code 25.50}, {@code ,5}, {@code 25.-}, {@code €25},
     * {@code 1.234,50} or {@code 1 234.50}, in the digits of any script. The JavaScript package reads the same.
     *
     * @throws IllegalArgumentException if it is no amount, is too exact, or could mean two amounts, as {@code 1,000}
     */
    public long parse(String text) {
        String number = inAscii(withoutSymbol(trimmed(text.replaceAll("[\\u200e\\u200f\\u061c]", ""))));
        Matcher ungrouped = UNGROUPED.matcher(number);
        Matcher parts = ungrouped.matches() ? ungrouped : GROUPED.matcher(number);
        Check.argument(parts.matches(), "'%s' is not an amount; write it as in %s", text, example());
        String whole = parts.group("whole").replaceAll("\\D", "");
        String fraction = Objects.requireNonNullElse(parts.group("fraction"), "");
        boolean isAmbiguous = ungrouped.matches()
                && fraction.length() == GROUP_DIGITS
                && (number.contains(",") || decimals < GROUP_DIGITS);
        Check.argument(
                !isAmbiguous,
                "'%s' is ambiguous; write it without a separator of thousands, as in %s",
                text,
                example());
        Check.argument(
                fraction.length() <= decimals,
                "'%s' has too many decimals; amounts of this network have %s",
                text,
                decimals == 0 ? "none" : decimals);
        BigInteger units = new BigInteger(whole + fraction + "0".repeat(decimals - fraction.length()));
        Check.argument(
                units.compareTo(BigInteger.valueOf(ExactNumber.MAX)) <= 0,
                "'%s' is above the largest amount, %s",
                text,
                number(ExactNumber.MAX));
        return units.longValueExact();
    }

    /** Removes the symbol, or the sign of that currency, from one end. */
    private String withoutSymbol(String text) {
        List<String> names = Stream.concat(
                        Stream.of(symbol, symbol.toLowerCase(Locale.ROOT)),
                        SIGNS.entrySet().stream()
                                .filter(sign -> sign.getValue().contains(symbol))
                                .map(Map.Entry::getKey))
                .toList();
        return trimmed(Stream.concat(
                        names.stream()
                                .filter(text::endsWith)
                                .map(name -> text.substring(0, text.length() - name.length())),
                        names.stream().filter(text::startsWith).map(name -> text.substring(name.length())))
                .findFirst()
                .orElse(text));
    }

    /** Also without the spaces that do not break, and a byte order mark. */
    private static String trimmed(String text) {
        return text.replaceAll("[\\u00a0\\u2007\\u202f\\ufeff]", " ").strip();
    }

    /** With the digits and separators of ASCII, and without the dash of {@code 25.-}. */
    private static String inAscii(String number) {
        return number.codePoints()
                .map(code -> Character.isDigit(code) ? '0' + Character.digit(code, 10) : code)
                .mapToObj(Character::toString)
                .collect(Collectors.joining())
                .replaceAll("[\\u066b\\uff0e]", ".")
                .replaceAll("\\uff0c", ",")
                .replaceAll("[\\p{Zs}'\\u2019\\u066c]", " ")
                .replaceAll("([.,])[-\\u2013\\u2014]{1,2}\\z", "$1");
    }

    private String example() {
        return decimals == 0 ? "1250" : "1250.5";
    }
}
