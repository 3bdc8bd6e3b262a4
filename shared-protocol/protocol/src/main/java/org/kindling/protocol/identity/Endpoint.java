package org.kindling.protocol.identity;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.kindling.protocol.Check;

/**
 * A network address to dial: an IP literal or a DNS name, and a TCP port. This class resolves no names.
 *
 * <p>Every address has one normal form: IPv6 as in RFC 5952, IPv4-mapped IPv6 as IPv4, names in lower case without a
 * final dot. Rationale: otherwise one address could occupy several entries of an address book.
 *
 * @param host at most 253 characters, lower case; IPv6 without brackets
 */
public record Endpoint(String host, int port) implements Comparable<Endpoint> {
    private static final Pattern HOST = Pattern.compile("[a-z0-9._:%-]+");
    private static final int HOST_CHARACTERS_MAX = 253;

    public Endpoint {
        host = normal(host.toLowerCase(Locale.ROOT));
        Check.argument(
                host.length() <= HOST_CHARACTERS_MAX && HOST.matcher(host).matches(), "'%s' is not a host", host);
        Check.argument(port >= 1 && port <= 65535, "port %s is outside 1..65535", port);
    }

    private static String normal(String host) {
        return IpAddress.parse(host).map(IpAddress::text).orElseGet(() -> withoutLastDot(host));
    }

    private static String withoutLastDot(String name) {
        return name.length() > 1 && name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }

    /** The IP address, if the host is one and not a name; the zone of a link-local address is ignored. */
    public Optional<IpAddress> ip() {
        int zone = host.indexOf('%');
        return IpAddress.parse(zone < 0 ? host : host.substring(0, zone));
    }

    /**
     * This endpoint with a final dot after its name, so that a resolver tries no search domain first. Only for lookups
     * on this machine: the result is not in normal form.
     */
    public Endpoint absolute() {
        // The constructor takes one dot away.
        return ip().isPresent() || isLoopback() || host.endsWith(".") ? this : new Endpoint(host + "..", port);
    }

    /** Whether it leads to the machine that dials it. */
    public boolean isLoopback() {
        return host.equals("localhost") || ip().filter(IpAddress::isLoopback).isPresent();
    }

    /**
     * Parses {@code host:port} or {@code [v6]:port}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static Endpoint parse(String text) {
        int colon = text.lastIndexOf(':');
        Check.argument(colon > 0 && text.substring(colon + 1).matches("[0-9]{1,5}"), "'%s' is not host:port", text);
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        return new Endpoint(host, Integer.parseInt(text.substring(colon + 1)));
    }

    @Override
    public int compareTo(Endpoint other) {
        int byHost = host.compareTo(other.host);
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
