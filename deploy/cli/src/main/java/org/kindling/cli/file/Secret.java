package org.kindling.cli.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.wallet.file.RecoveryWords;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.IdentityReader;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.proof.Letter;
import org.kindling.protocol.proof.WalletLink;

/** What Kindling writes that other members must not read. */
enum Secret {
    KEY("a key or a token"),
    WORDS("the words of a wallet"),
    INVITATION("an invitation"),
    NETWORK("the spec of a network, or a file of a peer"),
    PASSWORD("the password of a partnership"),
    AUDIT("the proof for an auditor, with all balances and passwords"),
    /** An archive that may have any of the others. */
    UNSEARCHED("packed content that cannot be searched for secrets");

    /** A wallet file, the code that moves the wallet of a phone, a seed of JavaScript, and PEM; without gaps. */
    private static final Pattern KEYS =
            Pattern.compile("(?i:kindling-wallet-[0-9]\\p{XDigit}{64}|kindling-wallet:ey[\\w-]{64})"
                    + "|\"seed\":\"\\p{XDigit}{64}|PRIVATEKEY-----[\\w+/]{40}");

    private static final Pattern OFFER = Pattern.compile("kindling-partner:[\\w-]{100}");

    /** The whole file of a token, of a tracker's key, or of a cluster's secret. */
    private static final Pattern BARE_KEY = Pattern.compile("\\p{XDigit}{64}");

    /** Tags and entities of HTML and XML, and breaks of RTF and JSON. */
    private static final Pattern MARKUP = Pattern.compile("<[^<>]*+>|&#?\\w{1,8};|\\\\(?:par|line|tab|cell|[nrt])");

    /** The small files of a data directory, such as the node key; its logs; an export. */
    private static final List<String> MAGICS = List.of("KINDFIL\0", "KINDLOG\0", "KINDNET\0");

    private final String words;

    Secret(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /** In a file that is not text. An archive without compression has the magic anywhere. */
    static Optional<Secret> inBytes(byte[] content) {
        String raw = new String(content, ISO_8859_1);
        if (raw.startsWith("kindling statement proof ")) {
            return Optional.of(AUDIT);
        }
        if (holds(() -> Letter.decode(content))) {
            return Optional.of(PASSWORD);
        }
        return Optional.of(NETWORK)
                .filter(any -> MAGICS.stream().anyMatch(raw::contains)
                        || holds(() -> LedgerReader.networkSpec(content))
                        || holds(() -> IdentityReader.capsuleFile(content)));
    }

    /** In a text as editors, mail programs and word processors save it. */
    static Optional<Secret> inText(String saved) {
        String text = saved.replace("\0", "")
                .replace('\uFFFD', ' ')
                .replace("=\r\n", "")
                .replace("=\n", "")
                .replace("%23join%3D", "#join=");
        return Stream.of(text, MARKUP.matcher(text).replaceAll(" "))
                .distinct()
                .flatMap(form -> inPlain(form).stream())
                .findFirst();
    }

    private static Optional<Secret> inPlain(String text) {
        String joined = withoutGaps(text);
        if (BARE_KEY.matcher(joined).matches() || KEYS.matcher(joined).find()) {
            return Optional.of(KEY);
        }
        if ((joined.toLowerCase(Locale.ROOT).contains(Capsule.SCHEME) && CapsuleArgument.hasSecret(text))
                || (joined.contains("#join")
                        && Stream.of(text.split("(?=#)", -1)).anyMatch(Secret::invites))) {
            return Optional.of(INVITATION);
        }
        if (OFFER.matcher(joined).find()) {
            return Optional.of(PASSWORD);
        }
        return Optional.of(WORDS).filter(any -> RecoveryWords.areIn(text));
    }

    private static String withoutGaps(String text) {
        StringBuilder joined = new StringBuilder(text.length());
        text.chars().filter(next -> next > ' ' && next <= '~' && next != '>').forEach(joined::appendCodePoint);
        return joined.toString();
    }

    private static boolean invites(String link) {
        try {
            return WalletLink.parse(link).invitation().isPresent();
        } catch (MalformedException noLink) {
            return false;
        }
    }

    private interface Parser {
        Object parse() throws MalformedException;
    }

    private static boolean holds(Parser parser) {
        try {
            parser.parse();
            return true;
        } catch (MalformedException other) {
            return false;
        }
    }
}
