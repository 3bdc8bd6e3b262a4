package org.kindling.protocol.membership;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;

/**
 * Converts between a name as people write it and the name in a {@link Grant}.
 *
 * <p>The rules of the ledger forbid format characters in names, but Persian, Sinhala, Mongolian and many emoji need
 * some. Each of these is stored as one of the last variation selectors, counted down from U+E01EF. Rationale: all
 * releases accept those, and they are invisible where they are not converted back.
 */
public final class MemberName {
    private static final int FIRST_STAND_IN = 0xE01EF;

    /** The joiners, the Mongolian vowel separator, and the tags of flags. The order is stored in ledgers. */
    private static final List<Integer> REPLACED = IntStream.concat(
                    IntStream.of(0x200C, 0x200D, 0x180E), IntStream.rangeClosed(0xE0030, 0xE007F))
            .boxed()
            .toList();

    /** Format characters that Java 17 does not know; peers on later versions would refuse the grant. */
    private static final Pattern LATER_FORMATS = Pattern.compile("[\\u0890\\u0891\\x{13439}-\\x{1343F}]");

    private static final Pattern OPTIONAL = Pattern.compile("[\\u200C\\u200D\\uFE0F]");

    /** Only the accents of Latin, Greek and Cyrillic letters: the marks of other scripts make other letters. */
    private static final Pattern ACCENTS = Pattern.compile("[\\u0300-\\u036F]");

    private static final Pattern SPACES = Pattern.compile("\\p{Zs}+");

    /** Letters that Unicode does not take apart, as they are typed without them. */
    private static final Map<String, String> SPELLED =
            Map.of("ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "ł", "l", "đ", "d", "ı", "i", "ς", "σ");

    private MemberName() {}

    /**
     * The name for a grant.
     *
     * @throws IllegalArgumentException if the name could harm a terminal or hide text
     */
    public static String stored(String name) {
        Check.argument(
                Printable.isLine(name) && !LATER_FORMATS.matcher(name).find(),
                "a name has no line breaks, control characters or invisible characters");
        return text(name.codePoints()
                .map(character ->
                        REPLACED.contains(character) ? FIRST_STAND_IN - REPLACED.indexOf(character) : character));
    }

    /** The name in a grant as it was written; harmless whatever its source is. */
    public static String shown(String stored) {
        return Printable.line(text(stored.codePoints().map(character -> {
            int index = FIRST_STAND_IN - character;
            return index >= 0 && index < REPLACED.size() ? REPLACED.get(index) : character;
        })));
    }

    /** Whether two shown names differ only in case, Unicode form and joiners. */
    public static boolean isSame(String one, String other) {
        return essence(one).equalsIgnoreCase(essence(other));
    }

    /** Whether two shown names, not empty, differ at most in case and accents, so that members would mix them up. */
    public static boolean isSimilar(String one, String other) {
        return !plain(one).isEmpty() && plain(one).equals(plain(other));
    }

    /** Whether a shown name contains each word of a text, whatever the case and the accents. */
    public static boolean matches(String name, String text) {
        return SPACES.splitAsStream(plain(text)).allMatch(plain(name)::contains);
    }

    /** A shown name in lower case and without accents, as {@link #isSimilar} compares it. */
    public static String plain(String name) {
        String lower = Normalizer.normalize(essence(name), Normalizer.Form.NFD).toLowerCase(Locale.ROOT);
        return SPACES.matcher(ACCENTS.matcher(lower).replaceAll(""))
                .replaceAll(" ")
                .codePoints()
                .mapToObj(Character::toString)
                .map(letter -> SPELLED.getOrDefault(letter, letter))
                .collect(Collectors.joining());
    }

    private static String essence(String name) {
        return Printable.typed(OPTIONAL.matcher(name).replaceAll(""));
    }

    private static String text(IntStream characters) {
        return characters
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
