package org.kindling.protocol;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mail or chat message that may contain values of the form SCHEME and URL-safe Base64, such as invitations.
 *
 * <p>A value may be wrapped, quoted, and surrounded by punctuation or sentences (RFC 3986, appendix C). Its end cannot
 * be seen in wrapped text, so the reader must recognise a complete value, by a checksum or a signature.
 */
public final class MailedText {
    /** What programs insert: blanks, invisible hints, marks of quoted lines, soft breaks (RFC 2045) and escapes. */
    private static final Pattern GAP = Pattern.compile("(?U)[\\s\\p{Cf}>|=\\\\]+");

    /** The longest value that every release finds, without its scheme. */
    public static final int VALUE_CHARACTERS_MAX = 4_096;

    /** The longest value that this one finds: more than the largest transaction has. */
    private static final int FOUND_CHARACTERS_MAX = 96 << 10;

    /** The places at which one value may end, counted from the last one. */
    private static final int ENDS_MAX = 1_024;

    private final StringBuilder joined = new StringBuilder();
    private final NavigableSet<Integer> gaps = new TreeSet<>();

    public MailedText(String text) {
        // Word processors replace hyphens.
        String plain = text.replaceAll("[\\u2013\\u2014]", "--").replaceAll("[\\u2010\\u2011]", "-");
        for (String piece : GAP.split(plain, -1)) {
            gaps.add(joined.append(piece).length());
        }
    }

    /** Whether the scheme occurs, in any case. */
    public boolean mentions(String scheme) {
        return starts(scheme).find();
    }

    /** The different values that the reader accepts; it gets each candidate with the scheme and without gaps. */
    public <T> List<T> values(String scheme, Function<String, Optional<T>> reader) {
        Set<T> values = new LinkedHashSet<>();
        for (Matcher start = starts(scheme); start.find(); ) {
            int from = start.start(1);
            ends(from, start.end(1)).descendingSet().stream()
                    .limit(ENDS_MAX)
                    .flatMap(end -> reader.apply(scheme + joined.substring(from, end)).stream())
                    .findFirst()
                    .ifPresent(values::add);
        }
        return List.copyOf(values);
    }

    private Matcher starts(String scheme) {
        return Pattern.compile("(?i)" + Pattern.quote(scheme) + "(?=([\\w-]{0," + FOUND_CHARACTERS_MAX + "}))")
                .matcher(joined);
    }

    /** A value ends at a gap or at punctuation, which includes the hyphens and underscores of Base64. */
    private NavigableSet<Integer> ends(int from, int to) {
        NavigableSet<Integer> ends = new TreeSet<>(gaps.subSet(from, false, to, false));
        for (int end = from + 1; end < to; end++) {
            if (!Character.isLetterOrDigit(joined.charAt(end))) {
                ends.add(end);
            }
        }
        ends.add(to);
        return ends;
    }
}
