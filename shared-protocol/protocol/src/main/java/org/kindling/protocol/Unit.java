package org.kindling.protocol;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How people write the amounts of a network. The ledger and JSON count whole units; the last {@code decimals} digits of
 * that number follow the decimal point.
 *
 * @param symbol such as {@code EUR}; may be empty
 */
public record Unit(String symbol, int decimals) {
    public static final int DECIMALS_MAX = 9;

    private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,16})(?:([.,])([0-9]{1,16}))?");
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
     * The units of an amount as a person types it, with a decimal point or comma, and with or without the symbol.
     *
     * @throws IllegalArgumentException if it is no amount, is too exact, or could mean two amounts
     */
    public long parse(String text) {
        String typed = text.strip();
        Matcher parts = AMOUNT.matcher(
                typed.endsWith(symbol)
                        ? typed.substring(0, typed.length() - symbol.length()).strip()
                        : typed);
        Check.argument(parts.matches(), "'%s' is not an amount; write it as in %s", text, example());
        String fraction = parts.group(3) == null ? "" : parts.group(3);
        boolean isAmbiguous =
                fraction.length() == GROUP_DIGITS && (parts.group(2).equals(",") || decimals < GROUP_DIGITS);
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
        BigInteger units = new BigInteger(parts.group(1) + fraction + "0".repeat(decimals - fraction.length()));
        Check.argument(
                units.compareTo(BigInteger.valueOf(ExactNumber.MAX)) <= 0,
                "'%s' is above the largest amount, %s",
                text,
                number(ExactNumber.MAX));
        return units.longValueExact();
    }

    private String example() {
        return decimals == 0 ? "1250" : "1250.5";
    }
}
