package org.kindling.peer.boundary;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NodeId;

/**
 * A node or host that the operator has blocked for a limited time.
 *
 * <p>Hosts are compared as text without name resolution: an address matches links from or to that address, a name
 * matches only links dialled by that name.
 *
 * @param whom a node id (40 lower-case hex digits), or a host as seen or dialled
 * @param reason note for operators, at most 200 printable characters
 * @param untilMillis expiry, Unix time
 */
public record Ban(String whom, String reason, long untilMillis) {
    /** The longest ban: 100 years. */
    public static final long LASTS_MILLIS_MAX = 100L * 365 * 86_400_000;

    static final String REASON = "[ -~]{0,200}";
    private static final Pattern NODE = Pattern.compile("[0-9a-f]{40}");
    /** RFC 1123 §2.1, in lower case and with underscores: labels joined by dots; the last begins with a letter. */
    private static final Pattern FULL_NAME =
            Pattern.compile("([a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?\\.)+[a-z]([a-z0-9_-]{0,61}[a-z0-9])?\\.?");

    private static final int NAME_CHARACTERS_MAX = 254;
    private static final int ANY_PORT = 1;

    public Ban {
        whom = spelling(whom);
        Check.argument(reason.matches(REASON), "the reason is not at most 200 printable characters");
        ExactNumber.require(untilMillis, "end of the ban");
    }

    /**
     * Normalises the target of a new ban to the form stored in the list.
     *
     * <p>Rationale: a name without a dot is refused. It is far more often a typing error, such as a truncated node id,
     * than a real host, and a ban that matches nothing is worse than none. A peer dialled by such a name can be banned
     * by address or node id.
     *
     * @throws IllegalArgumentException if the text is neither a node id nor an IP address nor a full host name
     */
    public static String subject(String text) {
        String plain = plain(text);
        Check.argument(
                NODE.matcher(plain).matches() || isAddress(plain) || isFullName(plain),
                "'%s' is neither a node id (40 hex digits) nor an IP address"
                        + " nor a host name in full, such as peer.example.org",
                text);
        return spelling(text);
    }

    private static boolean isFullName(String plain) {
        return plain.length() <= NAME_CHARACTERS_MAX && FULL_NAME.matcher(plain).matches();
    }

    private static boolean isAddress(String plain) {
        int zone = plain.indexOf('%');
        return IpAddress.parse(zone < 0 ? plain : plain.substring(0, zone)).isPresent();
    }

    /**
     * The form in which a target is stored.
     *
     * @throws IllegalArgumentException if the text is not a valid host
     */
    static String spelling(String text) {
        String plain = plain(text);
        return NODE.matcher(plain).matches() ? plain : new Endpoint(plain, ANY_PORT).host();
    }

    private static String plain(String text) {
        return text.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\[(.*:.*)]$", "$1");
    }

    /** Whether this ban matches the given node or host; the node may be unknown. */
    public boolean isAgainst(Optional<NodeId> node, String host) {
        return whom.equals(host)
                || node.filter(known -> known.hex().equals(whom)).isPresent();
    }
}
