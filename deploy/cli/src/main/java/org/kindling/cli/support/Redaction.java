package org.kindling.cli.support;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.protocol.Printable;
import org.kindling.protocol.identity.Capsule;

/**
 * Makes an error message safe to show and to log, although it may repeat any argument.
 *
 * <p>Rationale: an invitation in the wrong place, or with a typing error, still admits a reader of the log.
 */
public final class Redaction {
    private static final String HIDDEN = "…";

    /** What follows the first word of a wallet file. */
    private static final Pattern WALLET = Pattern.compile("(?i)(kindling-wallet-[0-9]+[\\s',]+)[0-9a-f]{16,}");

    /** Base64 that is too long for a word, with its continuation in further lines of a mail. */
    private static final Pattern ENCODED = Pattern.compile(
            "(?:(?<=(?i:kindling:))[\\w-]{8,}+|(?<![\\w-])[\\w-]{40,}+)(?:[ =]*+\\R[\\s>|]*+[\\w-]++){0,40}");

    private static final Pattern MIXED_CASE = Pattern.compile("[a-z][A-Z0-9_-]*[A-Z]");

    /** More changes of case than the name of a file has. */
    private static final int CASE_CHANGES_MIN = 6;

    private Redaction() {}

    /** The message without invitations and keys of wallets, and harmless on a terminal. */
    public static String of(String message) {
        String withoutKeys = WALLET.matcher(message).replaceAll("$1" + HIDDEN);
        return Printable.lines(ENCODED.matcher(withoutKeys)
                .replaceAll(found -> isSecret(withoutKeys, found) ? HIDDEN : Matcher.quoteReplacement(found.group())));
    }

    private static boolean isSecret(String message, MatchResult found) {
        return message.regionMatches(
                        true, found.start() - Capsule.SCHEME.length(), Capsule.SCHEME, 0, Capsule.SCHEME.length())
                || MIXED_CASE.matcher(found.group()).results().count() >= CASE_CHANGES_MIN;
    }
}
