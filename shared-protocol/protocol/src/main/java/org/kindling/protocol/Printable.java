package org.kindling.protocol;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Text that a log line, a terminal or a JSON document can show unchanged.
 *
 * <p>Not printable are control characters (C0 and C1, ISO 6429), line and paragraph separators, format characters
 * (which reorder or hide text, Unicode TR 36 §2.5) and unpaired surrogates. Rationale: untrusted text must not end a
 * log line, colour a terminal or make an encoder fail.
 *
 * <p>Text for people goes through {@link #line} or {@link #lines}, which also keep the format characters that scripts
 * and emoji need. Like {@link #isPrintable} and {@link #of}, they never change: the wire format, the ledger's rules and
 * the check of statements depend on them.
 */
public final class Printable {
    private static final int REPLACEMENT = '?';
    private static final int ASCII_MAX = 0x7F;
    private static final String ELLIPSIS = "…";

    /**
     * First and last character of each range of the categories Cc, Cf, Cs, Zl and Zp in Unicode 13. Rationale: later
     * versions of Java know more format characters, and all peers must judge a text alike.
     */
    private static final int[] UNPRINTABLE = {
        0x0, 0x1F, 0x7F, 0x9F, 0xAD, 0xAD, 0x600, 0x605, 0x61C, 0x61C, 0x6DD, 0x6DD, 0x70F, 0x70F, 0x8E2, 0x8E2, 0x180E,
        0x180E, 0x200B, 0x200F, 0x2028, 0x202E, 0x2060, 0x2064, 0x2066, 0x206F, 0xD800, 0xDFFF, 0xFEFF, 0xFEFF, 0xFFF9,
        0xFFFB, 0x110BD, 0x110BD, 0x110CD, 0x110CD, 0x13430, 0x13438, 0x1BCA0, 0x1BCA3, 0x1D173, 0x1D17A, 0xE0001,
        0xE0001, 0xE0020, 0xE007F
    };

    private Printable() {}

    /** One line in any script, with a question mark for each character that could harm a terminal or hide text. */
    public static String line(String text) {
        return escaped(text, harmful -> "?");
    }

    /** As {@link #line}, for text of several lines; line ends and tabs stay. */
    public static String lines(String text) {
        return escaped(text.replace("\r\n", "\n"), harmful -> "\n\t".contains(harmful) ? harmful : "?");
    }

    /** The text with a replacement for each character that {@link #line} does not keep. */
    public static String escaped(String text, UnaryOperator<String> replacement) {
        if (!isAscii(text)) {
            return Unicode.FLAG_OR_HARMFUL
                    .matcher(text)
                    .replaceAll(found -> Matcher.quoteReplacement(
                            found.group(1) == null && !isPrintable(found.group())
                                    ? replacement.apply(found.group())
                                    : found.group()));
        }
        StringBuilder escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (Character.isISOControl(character)) {
                escaped.append(replacement.apply(String.valueOf(character)));
            } else {
                escaped.append(character);
            }
        }
        return escaped.toString();
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > ASCII_MAX) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@link #line} keeps the text as it is. */
    public static boolean isLine(String text) {
        return line(text).equals(text);
    }

    /** Whether it has nothing but U+0020 and format characters of Unicode 13. */
    public static boolean isOnlyFormat(String text) {
        return text.codePoints()
                .allMatch(character -> character == ' '
                        || Character.getType(character) == Character.FORMAT && !isPrintable(character));
    }

    /**
     * Typed or pasted text as its user sees it: composed (NFC), without invisible hints, and without white space around
     * it, no-break spaces included.
     */
    public static String typed(String text) {
        String seen = isAscii(text)
                ? text
                : Normalizer.normalize(Unicode.HINTS.matcher(text).replaceAll(""), Normalizer.Form.NFC);
        int from = 0;
        int to = seen.length();
        while (from < to && isSpace(seen.charAt(from))) {
            from++;
        }
        while (to > from && isSpace(seen.charAt(to - 1))) {
            to--;
        }
        return seen.substring(from, to);
    }

    private static boolean isSpace(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    /** Whether every character is printable. */
    public static boolean isPrintable(String text) {
        return text.codePoints().allMatch(Printable::isPrintable);
    }

    /**
     * Replaces every unprintable character by a question mark and truncates the text to {@code charactersMax};
     * truncated text ends in an ellipsis.
     */
    public static String of(String text, int charactersMax) {
        Check.argument(charactersMax >= 1, "the limit of %s characters is below 1", charactersMax);
        boolean isComplete = text.length() <= charactersMax;
        String kept = isComplete ? text : text.substring(0, start(text, charactersMax - ELLIPSIS.length()));
        StringBuilder printable = new StringBuilder(kept.length() + ELLIPSIS.length());
        kept.codePoints()
                .map(character -> isPrintable(character) ? character : REPLACEMENT)
                .forEach(printable::appendCodePoint);
        return isComplete ? printable.toString() : printable.append(ELLIPSIS).toString();
    }

    private static int start(String text, int length) {
        boolean isWithinPair = length > 0
                && Character.isHighSurrogate(text.charAt(length - 1))
                && Character.isLowSurrogate(text.charAt(length));
        return isWithinPair ? length - 1 : length;
    }

    private static boolean isPrintable(int character) {
        int found = Arrays.binarySearch(UNPRINTABLE, character);
        return found < 0 && (-found - 1) % 2 == 0;
    }

    /** Loaded only for text beyond ASCII. Rationale: these and the normaliser add 50 classes to a short command. */
    private static final class Unicode {
        /** Joiners, the Mongolian vowel separator, and the visible signs that Unicode counts as format characters. */
        private static final String OF_SCRIPTS =
                "\\u200C\\u200D\\u180E\\u0600-\\u0605\\u06DD\\u070F\\u08E2\\x{110BD}\\x{110CD}";

        /** The flag of a region (Unicode TS 51, annex C), whose tags would hide text anywhere else. */
        private static final String FLAG = "\\x{1F3F4}[\\x{E0030}-\\x{E0039}\\x{E0061}-\\x{E007A}]{3,7}\\x{E007F}";

        private static final Pattern FLAG_OR_HARMFUL =
                Pattern.compile("(" + FLAG + ")|[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}&&[^" + OF_SCRIPTS + "]]");

        /** Hints for line breaks and direction that come along with copied text. */
        private static final Pattern HINTS =
                Pattern.compile("[\\u00AD\\u061C\\u200B\\u200E\\u200F\\u202A-\\u202C\\u2060\\u2066-\\u2069\\uFEFF]");

        private Unicode() {}
    }
}
