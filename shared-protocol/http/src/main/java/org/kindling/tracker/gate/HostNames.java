package org.kindling.tracker.gate;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.UrlHost;

/**
 * The host names of an HTTP API.
 *
 * @param host the address to bind
 * @param more accepted names in addition to loopback and {@code host}
 */
public record HostNames(String host, List<String> more) {
    public HostNames {
        more = List.copyOf(more);
    }

    /** An address at which this machine reaches the API. */
    public String reachable() {
        if (!isWildcard()) {
            return host;
        }
        return host.contains(":") ? "::1" : "127.0.0.1";
    }

    /** An address as it is written in a URL. */
    public static String bracketed(String address) {
        return address.indexOf(':') >= 0 && !address.startsWith("[") ? "[" + address + "]" : address;
    }

    /**
     * The accepted values of a Host header, in addition to the local address of the connection: in lower case, IPv6
     * addresses in brackets.
     */
    public Set<String> known() {
        Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "[::1]"));
        if (!isWildcard()) {
            hosts.add(normal(host));
        }
        more.forEach(name -> hosts.add(normal(name)));
        return hosts;
    }

    /** The form in which {@link #known} has this name or address. */
    public static String normal(String host) {
        return bracketed(UrlHost.parse(bracketed(host)).map(UrlHost::normal).orElse(host));
    }

    /** Whether {@code host} is the wildcard address, which cannot be dialled. */
    private boolean isWildcard() {
        return IpAddress.parse(host).filter(IpAddress::isUnspecified).isPresent();
    }
}
