package org.kindling.cli.list.csv;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The signs and words that a number format (ECMA-376, 18.8.31) shows around a number. They count as in CSV. */
final class CellFormat {
    private static final int CHARACTERS_MAX = 255;
    private static final String DIGIT = "\0";
    private static final String SECTION = "\1";
    private static final Pattern CONDITION = Pattern.compile("\\[[<>=]");
    private static final Pattern TOKEN =
            Pattern.compile("\"([^\"]*)\"|\\\\(.)|\\[\\$([^]-]*)[^]]*]|\\[[^]]*]|[_*].|(\\.?[0#?]|(?i:general))|(;)");

    /** The dash of {@code 5,-} is no sign. */
    private static final Pattern DIGITS = Pattern.compile("\0(?:.*\0)?(?:[.,][-–]*)?");

    private CellFormat() {}

    static String shown(BigDecimal number, String format) {
        // Three decimals would look like thousands.
        String digits = number.abs().toPlainString() + (number.scale() == 3 ? "0" : "");
        String sign = number.signum() < 0 ? "-" : "";
        if (number.signum() == 0 || format.isEmpty()) {
            return sign + digits;
        }
        List<String> sections = format.length() > CHARACTERS_MAX ? List.of() : sections(format);
        boolean hasOwnSign = number.signum() < 0 && sections.size() > 1;
        if (sections.isEmpty()
                || (CONDITION.matcher(format).find()
                        && sections.stream().distinct().count() > 1)) {
            return sign + digits + " in an unclear format";
        }
        String section = sections.get(hasOwnSign ? 1 : 0);
        String text = section.contains(DIGIT) ? section.replace(DIGIT, digits) : digits;
        return hasOwnSign
                        && text.length() <= AmountColumn.CHARACTERS_MAX
                        && AmountColumn.Written.of(text).isNegative()
                ? text
                : sign + text;
    }

    /** For positive numbers, negative ones and so on, each with one {@link #DIGIT} in place of the number. */
    private static List<String> sections(String format) {
        String plain = TOKEN.matcher(format)
                .replaceAll(token -> token.group(4) != null ? DIGIT : token.group(5) != null ? SECTION : "$1$2$3");
        return Stream.of(plain.split(SECTION, -1))
                .map(section -> DIGITS.matcher(section)
                        .replaceFirst(DIGIT)
                        .replace('\u00a0', ' ')
                        .strip())
                .toList();
    }
}
