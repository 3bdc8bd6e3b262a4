package org.kindling.protocol.announce;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.UrlHost;

/**
 * The URL of a tracker, which also selects the protocol:
 * <ul>
 * <li>{@code udp://HOST:PORT[/anything]}: BitTorrent over UDP (BEP 15, with BEP 41 for the part after the port);
 * <li>{@code http://…/announce[?query]} or {@code https}: BitTorrent over HTTP (BEP 3). The last part of the path is
 *     {@code announce}, with or without an extension ({@code announce.php}), as in torrent files and required by BEP
 *     48;
 * <li>any other {@code http} or {@code https} URL: the base URL of a Kindling tracker, whose replies are signed.
 * </ul>
 *
 * @param text as written
 * @param host a name or an IP literal, without brackets
 * @param port always present for UDP; -1 if omitted
 * @param pathAndQuery everything after host and port, percent-encoded as written; may be empty
 */
public record TrackerUrl(Language language, String text, String host, int port, String pathAndQuery) {
    /** The accepted forms, for error messages. */
    public static final String FORMS =
            "a Kindling tracker is http://HOST:PORT, a BitTorrent tracker udp://HOST:PORT or http://HOST:PORT/announce";

    private static final int PORT_MAX = 65_535;
    private static final String NO_SCHEME = "it starts with none of http://, https:// and udp://";
    private static final Pattern CHARACTERS = Pattern.compile("[!-~]+");
    private static final Pattern PRIVATE_NAME =
            Pattern.compile("[^.]+|.+\\.(local|home\\.arpa|internal|lan)\\.?", Pattern.CASE_INSENSITIVE);
    /** The only part of a path that is certainly no personal key. */
    private static final Pattern KEYLESS = Pattern.compile("announce(\\.(php|aspx?|jsp|cgi|pl|py))?");
    /** Scheme and host of a text that is no tracker URL, and what may contain a key: user name, path and query. */
    private static final Pattern DEFECTIVE = Pattern.compile("([^/?#@]*//)?([^/?#]*@)?([^/?#@]*)([/?#].*)?");
    /** Stands for what may be a personal key. */
    private static final String HIDDEN = "***";
    /** Rationale: shorter parts of a URL also occur within ordinary words. */
    private static final int ECHO_CHARACTERS_MIN = 8;
    /** Rationale: still shorter ones, such as {@code id=1}, occur as ordinary words. */
    private static final int WORD_CHARACTERS_MIN = 4;

    private static final Pattern ANNOUNCE = Pattern.compile("(?:.*/)?announce(?:\\.[^/]*|/[^/]+)?");

    /** The protocol of a tracker. */
    public enum Language {
        /** Kindling's own: JSON over HTTP with signed announces and replies. */
        SIGNED,
        /** BitTorrent over HTTP. */
        HTTP,
        /** BitTorrent over UDP. */
        UDP
    }

    /**
     * Parses a URL from an option or a capsule.
     *
     * @throws IllegalArgumentException if it is no tracker URL; the message states the defect and the accepted forms
     */
    public static TrackerUrl parse(String text) {
        if (!CHARACTERS.matcher(text).matches()) {
            throw invalid("it is empty, or contains spaces or non-ASCII characters");
        }
        if (!text.contains("://")) {
            throw invalid(NO_SCHEME);
        }
        try {
            return of(new URI(text), text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(sentence(e.getReason()), e);
        }
    }

    private static TrackerUrl of(URI uri, String text) {
        String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
        boolean isUdp = scheme.equals("udp");
        if (!isUdp && !scheme.equals("http") && !scheme.equals("https")) {
            throw invalid(NO_SCHEME);
        }
        UrlHost at = UrlHost.of(uri).orElse(null);
        if (at == null || uri.getRawAuthority().contains("@") || uri.getFragment() != null) {
            throw invalid("it needs a host after '//' and must not contain a user name or a '#'");
        }
        if (at.port() == 0 || at.port() > PORT_MAX || (isUdp && at.port() < 0)) {
            throw invalid("its port is " + (at.port() < 0 ? "missing" : "not one of 1 to " + PORT_MAX));
        }
        boolean isAnnounce = ANNOUNCE.matcher(String.valueOf(uri.getRawPath())).matches();
        if (!isUdp && !isAnnounce && uri.getRawQuery() != null) {
            throw invalid("only a path that ends in 'announce' can have a query");
        }
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return new TrackerUrl(
                isUdp ? Language.UDP : isAnnounce ? Language.HTTP : Language.SIGNED,
                text,
                at.host(),
                at.port(),
                uri.getRawPath() + query);
    }

    private static IllegalArgumentException invalid(String reason) {
        return new IllegalArgumentException(sentence(reason));
    }

    private static String sentence(String reason) {
        return "not the address of a tracker: " + reason + "; " + FORMS;
    }

    /**
     * Parses the URL of a BitTorrent tracker; empty if it is a Kindling tracker's or invalid. Rationale: an invalid URL
     * is then used as a Kindling tracker's, which reports the error.
     */
    public static Optional<TrackerUrl> swarm(String text) {
        try {
            return Optional.of(parse(text)).filter(url -> url.language() != Language.SIGNED);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Whether an address returned by this tracker may be dialled: addresses of a private network or of this machine
     * only if the tracker may be there itself.
     *
     * <p>Rationale: otherwise a tracker on the internet could make peers connect to hosts behind their router. A
     * tracker with a DNS name counts as private if the name has a single label or a domain that is not publicly
     * registered ({@code .local} RFC 6762, {@code .home.arpa} RFC 8375, {@code .internal}, {@code .lan}). The name is
     * not resolved, because its owner controls the result.
     */
    public boolean canKnow(IpAddress peer) {
        Optional<IpAddress> own = IpAddress.parse(host);
        if (own.isPresent()) {
            return own.get().canKnow(peer);
        }
        boolean isPrivate = PRIVATE_NAME.matcher(host).matches();
        return peer.isPublic() || (!peer.isUnspecified() && (isOnThisMachine() || (isPrivate && !peer.isLoopback())));
    }

    /** As {@link #canKnow(IpAddress)}; if the text is no tracker URL, whether the address is public. */
    public static boolean canKnow(String text, IpAddress peer) {
        try {
            return parse(text).canKnow(peer);
        } catch (IllegalArgumentException e) {
            return peer.isPublic();
        }
    }

    /** Whether the URL names this machine: {@code localhost} or a loopback address. */
    public boolean isOnThisMachine() {
        return host.matches("(?i)localhost\\.?")
                || IpAddress.parse(host).filter(IpAddress::isLoopback).isPresent();
    }

    /** Whether the text is a tracker URL that names this machine. */
    public static boolean isOnThisMachine(String text) {
        try {
            return parse(text).isOnThisMachine();
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    public boolean hasQuery() {
        return pathAndQuery.indexOf('?') >= 0;
    }

    /**
     * Whether the URL may contain a personal key (passkey), as those of private BitTorrent trackers do:
     * {@code /KEY/announce}, {@code /announce/KEY}, {@code /announce?passkey=KEY}. Such a URL is a secret of the
     * operator and is not passed on. The base URL of a Kindling tracker has no key.
     */
    public boolean hasKey() {
        boolean isBitTorrent = language != Language.SIGNED
                || pathAndQuery.toLowerCase(Locale.ROOT).contains("/announce");
        return isBitTorrent && keys().findAny().isPresent();
    }

    /** As {@link #hasKey()}, for a text that need not be the URL of a tracker. */
    public static boolean hasKey(String text) {
        try {
            return parse(text).hasKey();
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    /**
     * The URL for logs, pages and status: the query and each part of the path but {@code announce} are replaced.
     *
     * <p>Rationale: some private trackers let their users choose a key, which then looks like any other word.
     */
    public String withoutKey() {
        if (!hasKey()) {
            return text;
        }
        String path = Stream.of(path().split("/", -1))
                .map(part -> isKey(part) ? HIDDEN : part)
                .collect(Collectors.joining("/"));
        return text.substring(0, text.length() - pathAndQuery.length()) + path + (hasQuery() ? "?" + HIDDEN : "");
    }

    /** As {@link #withoutKey()}, for a text that need not be the URL of a tracker: of others only the host is shown. */
    public static String withoutKey(String text) {
        try {
            return parse(text).withoutKey();
        } catch (IllegalArgumentException invalid) {
            Matcher parts = DEFECTIVE.matcher(text);
            return parts.matches() ? hidden(parts) : HIDDEN;
        }
    }

    private static String hidden(Matcher parts) {
        String scheme = parts.group(1) == null ? "" : parts.group(1);
        String user = parts.group(2) == null ? "" : HIDDEN + "@";
        String path = parts.group(4) == null ? "" : "/" + HIDDEN;
        return scheme + user + parts.group(3) + path;
    }

    /** Replaces the personal key in a message of the tracker, which may repeat it; a short one only as a whole word. */
    public String withoutKeyIn(String message) {
        return keys().filter(key -> key.length() >= WORD_CHARACTERS_MIN)
                .reduce(
                        message,
                        (text, key) -> key.length() >= ECHO_CHARACTERS_MIN
                                ? text.replace(key, HIDDEN)
                                : text.replaceAll("\\b" + Pattern.quote(key) + "\\b", HIDDEN));
    }

    private Stream<String> keys() {
        Stream<String> ofQuery = hasQuery()
                ? Stream.of(pathAndQuery.substring(path().length() + 1).split("&", -1))
                        .map(parameter -> parameter.substring(parameter.indexOf('=') + 1))
                : Stream.of();
        return Stream.concat(Stream.of(path().split("/", -1)).filter(TrackerUrl::isKey), ofQuery);
    }

    private String path() {
        return hasQuery() ? pathAndQuery.substring(0, pathAndQuery.indexOf('?')) : pathAndQuery;
    }

    private static boolean isKey(String part) {
        return !part.isEmpty() && !KEYLESS.matcher(part).matches();
    }
}
