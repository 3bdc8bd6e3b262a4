package org.kindling.cli.wallet.file;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.web.WalletFiles;

/**
 * The key of a wallet as 24 English words for a backup on paper (BIP 39).
 *
 * <p>The key is derived from the words as SLIP-0010 describes for Ed25519, at m/44'/19268'/0'. The coin type 19268 is
 * "KD" in ASCII and not registered.
 */
public final class RecoveryWords {
    public static final int COUNT = 24;

    private static final Pattern WORD = Pattern.compile("\\p{L}[\\p{L}\\p{N}]*");

    /** Such as {@code 7 word}, {@code 7. word} or {@code 7,word}. */
    private static final Pattern NUMBERED =
            Pattern.compile("(?<![\\p{L}\\p{N}])([0-9]{1,2})[^\\p{L}\\p{N}]*+(" + WORD + ")");

    /** The words of a wallet hardly repeat, unlike those in a column of a table. */
    private static final int DISTINCT_MIN = 18;

    private static final int ENTROPY_BYTES = 32;
    private static final int WORD_BITS = 11;
    private static final int CHECKSUM_BITS = 8;
    /** Words differ in their first four letters, so these identify one. */
    private static final int PREFIX_LETTERS = 4;

    private static final int STRETCHING_ROUNDS = 2_048;
    private static final int STRETCHED_BITS = 512;
    private static final int HARDENED = 1 << 31;
    private static final List<Integer> PATH = List.of(44, 19_268, 0);
    private static final int SEED_BYTES = 32;

    private final List<String> words;

    private RecoveryWords(List<String> words) {
        this.words = List.copyOf(words);
    }

    public static RecoveryWords random(SecureRandom random) {
        byte[] entropy = new byte[ENTROPY_BYTES];
        random.nextBytes(entropy);
        return of(entropy);
    }

    static RecoveryWords of(byte[] entropy) {
        BigInteger bits = new BigInteger(1, entropy).shiftLeft(CHECKSUM_BITS).or(BigInteger.valueOf(checksum(entropy)));
        List<String> list = WalletFiles.words();
        List<String> words = new ArrayList<>();
        BigInteger mask = BigInteger.valueOf(list.size() - 1L);
        for (int i = 0; i < COUNT; i++) {
            words.add(list.get(bits.shiftRight(i * WORD_BITS).and(mask).intValue()));
        }
        Collections.reverse(words);
        return new RecoveryWords(words);
    }

    /**
     * Reads words in any case and layout, with or without their numbers; the first four letters of each are enough.
     *
     * @throws CommandFailed which names the position of an unknown word, never the word
     */
    public static RecoveryWords parse(String text) {
        List<String> typed = words(text);
        if (typed.size() != COUNT) {
            throw refused("a wallet has " + COUNT + " words, and these are " + typed.size());
        }
        List<String> list = WalletFiles.words();
        BigInteger bits = BigInteger.ZERO;
        for (int i = 0; i < COUNT; i++) {
            bits = bits.shiftLeft(WORD_BITS).or(BigInteger.valueOf(index(typed.get(i), i + 1, list)));
        }
        byte[] entropy = fixed(bits.shiftRight(CHECKSUM_BITS));
        if ((bits.intValue() & 0xFF) != checksum(entropy)) {
            throw refused("every word is in the list, but together they are no wallet: one is wrong, or two are in the"
                    + " wrong order");
        }
        return of(entropy);
    }

    /** Whether a text has the words of a wallet anywhere, also in columns or with a typing error. */
    public static boolean areIn(String text) {
        Deque<String> last = new ArrayDeque<>();
        int known = 0;
        for (Matcher found = WORD.matcher(text); found.find(); ) {
            String word = found.group().toLowerCase(Locale.ROOT);
            // Forms put this label before each one.
            if (!word.equals("word")) {
                last.add(word);
                known += Typed.FORMS.contains(word) ? 1 : 0;
                known -= last.size() > COUNT && Typed.FORMS.contains(last.remove()) ? 1 : 0;
            }
            if (known >= COUNT - 1 && Set.copyOf(last).size() >= DISTINCT_MIN) {
                return true;
            }
        }
        return false;
    }

    /** Loaded only for a search. */
    private static final class Typed {
        static final Set<String> FORMS = WalletFiles.words().stream()
                .flatMap(word -> Stream.of(word, word.substring(0, Math.min(word.length(), PREFIX_LETTERS))))
                .collect(Collectors.toSet());
    }

    /** If all words have their numbers, these decide the order, and other text is ignored. */
    static List<String> words(String text) {
        String plain = Printable.typed(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .toLowerCase(Locale.ROOT);
        Map<Integer, Set<String>> numbered = NUMBERED.matcher(plain)
                .results()
                .filter(found -> !found.group(2).equals("words")) // a heading; the list has only "word"
                .collect(Collectors.groupingBy(
                        found -> Integer.parseInt(found.group(1)),
                        Collectors.mapping(found -> found.group(2), Collectors.toSet())));
        List<String> ordered = IntStream.rangeClosed(1, COUNT)
                .mapToObj(number -> numbered.getOrDefault(number, Set.of()))
                .filter(candidates -> candidates.size() == 1)
                .flatMap(Set::stream)
                .toList();
        return ordered.size() == COUNT
                ? ordered
                : WORD.matcher(plain).results().map(MatchResult::group).toList();
    }

    private static int index(String typed, int position, List<String> list) {
        for (int i = 0; i < list.size(); i++) {
            String word = list.get(i);
            if (word.equals(typed) || typed.length() >= PREFIX_LETTERS && word.startsWith(typed)) {
                return i;
            }
        }
        throw refused("word " + position + " is not in the list of BIP 39");
    }

    private static CommandFailed refused(String message) {
        return new CommandFailed(ExitCode.REFUSED, message);
    }

    private static int checksum(byte[] entropy) {
        return Hash.sha256(entropy).bytes().toArray()[0] & 0xFF;
    }

    private static byte[] fixed(BigInteger entropy) {
        byte[] bytes = entropy.toByteArray();
        byte[] fixed = new byte[ENTROPY_BYTES];
        int length = Math.min(bytes.length, ENTROPY_BYTES);
        System.arraycopy(bytes, bytes.length - length, fixed, ENTROPY_BYTES - length, length);
        return fixed;
    }

    public KeyPair key() {
        try {
            char[] sentence = text().toCharArray();
            byte[] salt = "mnemonic".getBytes(StandardCharsets.US_ASCII);
            byte[] stretched = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                    .generateSecret(new PBEKeySpec(sentence, salt, STRETCHING_ROUNDS, STRETCHED_BITS))
                    .getEncoded();
            return KeyPair.fromSeed(Bytes.wrap(derive(stretched, PATH)));
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java platform has HMAC-SHA512", e);
        }
    }

    /** The private key at a path of hardened indices (SLIP-0010). */
    static byte[] derive(byte[] seed, List<Integer> path) throws GeneralSecurityException {
        byte[] node = hmac("ed25519 seed".getBytes(StandardCharsets.US_ASCII), seed);
        for (int index : path) {
            byte[] child = ByteBuffer.allocate(1 + SEED_BYTES + Integer.BYTES)
                    .put((byte) 0)
                    .put(node, 0, SEED_BYTES)
                    .putInt(index | HARDENED)
                    .array();
            node = hmac(Arrays.copyOfRange(node, SEED_BYTES, node.length), child);
        }
        return Arrays.copyOf(node, SEED_BYTES);
    }

    private static byte[] hmac(byte[] key, byte[] content) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA512");
        mac.init(new SecretKeySpec(key, "HmacSHA512"));
        return mac.doFinal(content);
    }

    public String text() {
        return String.join(" ", words);
    }

    /** Numbered, six to a line, for a user who writes them down. */
    public String numbered() {
        List<String> lines = new ArrayList<>();
        for (int from = 0; from < COUNT; from += 6) {
            int first = from;
            lines.add(IntStream.range(first, first + 6)
                    .mapToObj(i -> String.format(Locale.ROOT, "%2d %-9s", i + 1, words.get(i)))
                    .collect(Collectors.joining(" ")));
        }
        return String.join("\n", lines);
    }
}
