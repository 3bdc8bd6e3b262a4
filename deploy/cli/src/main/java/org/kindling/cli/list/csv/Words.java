package org.kindling.cli.list.csv;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.kindling.protocol.membership.MemberName;

/** Reduces the text of a cell to what is compared. */
public final class Words {
    private static final Pattern GAPS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");
    private static final Pattern UNSTABLE = Pattern.compile("[^\\p{L}0-9]|[\\p{IsLatin}\\p{IsCommon}&&[^a-zA-Z0-9]]");

    private static final Pattern DAMAGED = Pattern.compile("\\ufffd|Ã[\\u00a0-\\u00bfŸ]");

    private Words() {}

    /** Whether an earlier program has read the text in a wrong encoding, as in {@code MÃ¼ller}. */
    public static boolean isDamaged(String text) {
        return DAMAGED.matcher(text).find();
    }

    /** The words in lower case and without accents, with one space between them. */
    public static String plain(String text) {
        boolean isAscii = text.chars().allMatch(letter -> letter >= ' ' && letter <= '~');
        return GAPS.matcher(isAscii ? text.toLowerCase(Locale.ROOT) : MemberName.plain(text))
                .replaceAll(" ")
                .strip();
    }

    /** The {@link #plain} words. */
    public static List<String> of(String text) {
        return GAPS.splitAsStream(plain(text)).filter(word -> !word.isEmpty()).toList();
    }

    /** The same words as banks spell them: {@code Müller} is {@code mueller}. */
    public static List<String> spelled(String text) {
        return of(Normalizer.normalize(text, Normalizer.Form.NFC)
                .toLowerCase(Locale.ROOT)
                .replace("ä", "ae")
                .replace("ö", "oe")
                .replace("ø", "oe")
                .replace("ü", "ue")
                .replace("å", "aa"));
    }

    /**
     * What stays of a text when a spreadsheet saves it again, even in a wrong encoding: no gaps, punctuation, leading
     * zeros or Latin letters outside ASCII. Marks in ledgers depend on it, so it never changes.
     */
    public static String stable(String text) {
        return UNSTABLE.matcher(Normalizer.normalize(text, Normalizer.Form.NFC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^0+", "");
    }
}
