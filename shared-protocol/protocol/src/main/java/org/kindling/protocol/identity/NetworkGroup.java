package org.kindling.protocol.identity;

import java.util.Optional;

/**
 * Groups endpoints that are likely to be under one control: one /16 of public IPv4 or one /32 of public IPv6 (Heilman
 * 2015 §4), see {@link IpAddress#group}. Used by peers and trackers.
 *
 * <p>For addresses that are not public there are two rules. In a purely private network (a home, a cluster, one
 * machine) each endpoint is its own group, port included. Rationale: otherwise all peers there would be one group and
 * limits per group would isolate them. For a peer on the public internet all DNS names form one group and all
 * non-public addresses another. Rationale: there such endpoints cost nothing to invent, so a thousand of them must not
 * weigh more than one.
 */
public final class NetworkGroup {
    private static final String NAMES = "names";
    private static final String NEARBY = "nearby";

    private NetworkGroup() {}

    /** Whether the endpoint is a public IP address. */
    public static boolean isPublic(Endpoint endpoint) {
        return endpoint.ip().filter(IpAddress::isPublic).isPresent();
    }

    /** The group by the rule for private networks; also correct for observed, as opposed to claimed, addresses. */
    public static String of(Endpoint endpoint) {
        return publicGroup(endpoint).orElseGet(endpoint::toString);
    }

    /** The group by the rule for peers on the public internet. */
    public static String inTheInternet(Endpoint endpoint) {
        return publicGroup(endpoint).orElseGet(() -> endpoint.ip().isPresent() ? NEARBY : NAMES);
    }

    private static Optional<String> publicGroup(Endpoint endpoint) {
        return endpoint.ip()
                .filter(IpAddress::isPublic)
                .map(address -> address.group().hex());
    }
}
