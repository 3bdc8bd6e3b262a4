package org.kindling.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;

/** Looks up host names like other programs on this machine: hosts file, DNS servers and search domains. */
public final class SystemResolver {
    /** How long an address or its absence is remembered. */
    private static final String CACHE_SECONDS = "2";

    private SystemResolver() {}

    /**
     * Shortens the cache of the whole JVM, unless the operator has configured it; must precede the first lookup.
     * Rationale: it ignores the lifetime of records, and would keep the address of a moved container for 30 s.
     */
    public static void cacheBriefly() {
        if (System.getProperty("sun.net.inetaddr.ttl") == null
                && Security.getProperty("networkaddress.cache.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", CACHE_SECONDS);
            Security.setProperty("networkaddress.cache.negative.ttl", CACHE_SECONDS);
        }
    }

    /**
     * Blocks. An unknown name with a final dot is tried again without it. Rationale: glibc does not find it in the
     * hosts file.
     */
    public static InetAddress[] lookUp(String host) throws UnknownHostException {
        try {
            return InetAddress.getAllByName(host);
        } catch (UnknownHostException unknown) {
            if (host.length() < 2 || !host.endsWith(".")) {
                throw unknown;
            }
            return InetAddress.getAllByName(host.substring(0, host.length() - 1));
        }
    }

    /** Whether this machine has the address now. */
    public static boolean isOwn(IpAddress ip) {
        try {
            return ip.isLoopback()
                    || NetworkInterface.getByInetAddress(
                                    InetAddress.getByAddress(ip.bytes().toArray()))
                            != null;
        } catch (IOException noInterfaces) {
            return false;
        }
    }

    /** As {@link #lookUp}; empty for an unknown name. */
    public static List<IpAddress> addresses(String host) {
        try {
            return Stream.of(lookUp(host))
                    .map(address -> new IpAddress(Bytes.wrap(address.getAddress())))
                    .distinct()
                    .toList();
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }
}
