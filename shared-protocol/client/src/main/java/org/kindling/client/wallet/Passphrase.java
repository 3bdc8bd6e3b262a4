package org.kindling.client.wallet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.kindling.client.wallet.WalletException.Reason;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.EncryptedSeed;
import org.kindling.protocol.crypto.KeyPair;

/**
 * A passphrase from any source. Keys are encrypted with its standard form: NFKC (Unicode TR 15), without invisible
 * hints and without white space around it.
 *
 * <p>Earlier releases used the text as Java had decoded it for the locale, so those readings are tried too.
 */
public final class Passphrase {
    /** What Java makes of bytes that do not fit an encoding. */
    private static final char REPLACEMENT = '\uFFFD';

    /** The variants of letters and digits that Unicode 14 to 16 have added, and that NFKC replaces. */
    private static final String LATER_VARIANTS =
            "\\uA7F2-\\uA7F4\\x{10781}-\\x{107BA}\\x{1CCD6}-\\x{1CCF9}\\x{1E030}-\\x{1E06D}";

    private final String text;
    private final List<String> misreadings;

    private Passphrase(String text, List<String> misreadings) {
        this.text = text;
        this.misreadings = misreadings;
    }

    /** Why a key that has opened should be encrypted again. */
    public enum Outdated {
        /** The key is safe, but only this spelling opens it. */
        SPELLING,
        /** A locale has replaced each byte outside ASCII by the same character, so other words open the key too. */
        LETTERS_LOST
    }

    public static Passphrase of(String text) {
        return of(text.getBytes(UTF_8), UTF_8);
    }

    /** @param locale encoding of the bytes if they are not UTF-8, which terminals send whatever the locale says */
    public static Passphrase of(byte[] typed, Charset locale) {
        String unicode = new String(typed, UTF_8);
        return new Passphrase(
                Arrays.equals(unicode.getBytes(UTF_8), typed) ? unicode : new String(typed, locale),
                Stream.of(US_ASCII, locale, ISO_8859_1, UTF_8)
                        .map(charset -> new String(typed, charset))
                        .toList());
    }

    private String standard() {
        return Printable.typed(Normalizer.normalize(text, Form.NFKC));
    }

    /** The standard form as Java 17 made it, which left the characters alone that it did not know. */
    private String standardOfUnicode13() {
        return Printable.typed(Pattern.compile("[^" + LATER_VARIANTS + "]+")
                .matcher(text)
                .replaceAll(known -> Matcher.quoteReplacement(Normalizer.normalize(known.group(), Form.NFKC))));
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    /** The standard form, for a new file; fails if its user could not enter it again. */
    public char[] forEncryption() {
        String standard = standard();
        if (standard.isEmpty()) {
            throw refusal("is empty");
        }
        if (standard.indexOf(REPLACEMENT) >= 0) {
            throw refusal("has characters in an unknown encoding; set the terminal to UTF-8, or use a file in UTF-8");
        }
        if (standard.chars()
                .anyMatch(character -> Character.isISOControl(character) && !Character.isWhitespace(character))) {
            throw refusal("has control characters, as from an arrow key or from UTF-16 without a byte order mark");
        }
        return standard.toCharArray();
    }

    private static WalletException refusal(String why) {
        return new WalletException(Reason.PASSPHRASE, "the passphrase " + why + "; nothing was changed");
    }

    /** The key; empty if the passphrase is wrong. */
    public Optional<KeyPair> open(EncryptedSeed seed, Consumer<Outdated> warning) {
        for (String reading : readings()) {
            Optional<KeyPair> key = seed.open(reading.toCharArray());
            if (key.isPresent()) {
                if (reading.indexOf(REPLACEMENT) >= 0) {
                    warning.accept(Outdated.LETTERS_LOST);
                } else if (!reading.equals(standard())) {
                    warning.accept(Outdated.SPELLING);
                }
                return key;
            }
        }
        return Optional.empty();
    }

    /** Each takes half a second to try; a passphrase in ASCII without blanks around it has one. */
    private List<String> readings() {
        Stream<String> forms = Stream.of(
                standard(),
                standardOfUnicode13(),
                text,
                Normalizer.normalize(text, Form.NFC),
                Normalizer.normalize(text, Form.NFD));
        return Stream.concat(forms, misreadings.stream())
                .flatMap(reading -> Stream.of(reading, reading.strip()))
                .distinct()
                .toList();
    }
}
