package org.kindling.tracker.http;

import io.vertx.core.MultiMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.front.TrustedProxies;

/**
 * The addresses that the proxies on the way of a request have added to its headers, in the order of the way: first what
 * the client sent itself, last what the nearest proxy added. Empty list elements are skipped (RFC 9110 §5.6.1.2).
 */
public final class ForwardedFor {
    private static final String OLD_HEADER = "X-Forwarded-For";
    private static final String HEADER = "Forwarded";

    /** One parameter of a {@code Forwarded} header (RFC 7239 §4) or none, and what follows it. */
    private static final Pattern PARAMETER = Pattern.compile(
            "\\G[ \\t]*+(?:([!#$%&'*+.^_`|~0-9A-Za-z-]++)=(?:\"([^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+)\"|([^ \\t\",;]*+)))?[ \\t]*+([;,]|$)");

    /** An address with or without a port; IPv6 may have brackets. */
    private static final Pattern NODE =
            Pattern.compile("\\[([0-9A-Fa-f:.]+)](?::[0-9]{1,5})?|([0-9.]+)(?::[0-9]{1,5})?|([0-9A-Fa-f:.]+)");

    private ForwardedFor() {}

    static boolean isIn(MultiMap headers) {
        return headers.contains(OLD_HEADER) || headers.contains(HEADER);
    }

    /** The entries of {@code X-Forwarded-For}; empty if the header is missing. */
    static List<String> old(MultiMap headers) {
        List<String> hops = new ArrayList<>();
        headers.getAll(OLD_HEADER).forEach(line -> hops.addAll(List.of(line.split(",", -1))));
        hops.removeIf(String::isBlank);
        return hops;
    }

    /**
     * The parameters {@code for} of {@code Forwarded}, with an empty text for an element without one; empty if the
     * header is missing. No list if the header is malformed.
     *
     * <p>Strict about quotes. Rationale: a client could otherwise open a quoted string that hides what a proxy appends.
     */
    static Optional<List<String>> standard(MultiMap headers) {
        List<String> hops = new ArrayList<>();
        for (String line : headers.getAll(HEADER)) {
            if (!read(line, hops)) {
                return Optional.empty();
            }
        }
        return Optional.of(hops);
    }

    /** Adds the entries of one line; false if it is malformed. */
    private static boolean read(String line, List<String> hops) {
        Matcher parameter = PARAMETER.matcher(line);
        String hop = "";
        boolean isEmptyElement = true;
        boolean isOpen = true;
        int end = 0;
        while (isOpen && parameter.find()) {
            end = parameter.end();
            isEmptyElement &= parameter.group(1) == null;
            if ("for".equalsIgnoreCase(parameter.group(1))) {
                hop = parameter.group(2) == null ? parameter.group(3) : parameter.group(2);
            }
            if (!parameter.group(4).equals(";") && !isEmptyElement) {
                hops.add(hop);
                hop = "";
                isEmptyElement = true;
            }
            isOpen = !parameter.group(4).isEmpty();
        }
        return !isOpen && end == line.length();
    }

    /** The address of an entry; empty for names, {@code unknown} and everything else. */
    static Optional<IpAddress> address(String hop) {
        Matcher node = NODE.matcher(hop.strip());
        if (!node.matches()) {
            return Optional.empty();
        }
        for (int i = 1; i <= node.groupCount(); i++) {
            if (node.group(i) != null) {
                return IpAddress.parse(node.group(i));
            }
        }
        return Optional.empty();
    }

    /** The client of a request, as far as trusted proxies name it; empty if their headers are unclear. */
    public static Optional<SeenHost> client(SeenHost sender, MultiMap headers, TrustedProxies proxies) {
        if (!proxies.contains(sender.ip())) {
            return Optional.of(sender);
        }
        List<String> old = old(headers);
        return standard(headers).flatMap(standard -> {
            SeenHost client = follow(sender, standard.isEmpty() ? old : standard, proxies);
            boolean isAgreed = old.isEmpty() || standard.isEmpty() || client.equals(follow(sender, old, proxies));
            return isAgreed ? Optional.of(client) : Optional.empty();
        });
    }

    /**
     * Goes back from the sender as long as the addresses belong to trusted proxies. A loopback address is that of the
     * machine which names it, so another machine's is not taken for one of this machine.
     */
    private static SeenHost follow(SeenHost sender, List<String> hops, TrustedProxies proxies) {
        SeenHost client = sender;
        for (int i = hops.size() - 1; i >= 0 && proxies.contains(client.ip()); i--) {
            Optional<IpAddress> hop = address(hops.get(i));
            if (hop.isEmpty() || (hop.get().isLoopback() && !client.isLoopback())) {
                return client;
            }
            client = new SeenHost(hop.get());
        }
        return client;
    }
}
