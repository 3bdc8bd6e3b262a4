package org.kindling.tracker.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.kindling.http.SystemResolver;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;

/**
 * What the names of the members mean at one moment.
 *
 * <p>Rationale: Hazelcast ignores a name unless it leads to the interface of this member, so it gets addresses only.
 */
record MemberAddresses(Map<Endpoint, List<IpAddress>> byMember) {
    /** Blocks. */
    static MemberAddresses resolve(List<Endpoint> members) {
        Map<Endpoint, List<IpAddress>> byMember = new LinkedHashMap<>();
        members.forEach(member -> byMember.put(member, SystemResolver.addresses(member.host())));
        return new MemberAddresses(byMember);
    }

    List<MemberListener> all() {
        return where((member, ip) -> true);
    }

    /** The addresses to dial. A name never leads to the internet, because members talk unencrypted. */
    List<MemberListener> reachableFrom(MemberListener own) {
        return where((member, ip) -> member.ip().isPresent()
                        || (!ip.isPublic() && ip.isIpv4() == own.isIpv4() && ip.isLoopback() == own.isLoopback()))
                .stream()
                .limit(ClusterOptions.MEMBERS_MAX)
                .toList();
    }

    /** The size of the whole cluster: one member for each address, and one for each name without a usable address. */
    int expectedBy(MemberListener own) {
        List<MemberListener> reachable = reachableFrom(own);
        long unknown = byMember.entrySet().stream()
                .filter(member -> member.getValue().stream()
                        .noneMatch(ip -> reachable.contains(
                                new MemberListener(ip, member.getKey().port()))))
                .count();
        return reachable.size() + (int) unknown;
    }

    /** Whether each known member has a private address of the same family as this one. */
    boolean shareFamilyOf(MemberListener own) {
        return byMember.values().stream()
                .allMatch(ips ->
                        ips.isEmpty() || ips.stream().anyMatch(ip -> !ip.isPublic() && ip.isIpv4() == own.isIpv4()));
    }

    boolean areLoopback() {
        return byMember.values().stream()
                .allMatch(ips -> !ips.isEmpty() && ips.stream().allMatch(IpAddress::isLoopback));
    }

    private List<MemberListener> where(BiPredicate<Endpoint, IpAddress> isWanted) {
        return byMember.entrySet().stream()
                .flatMap(member -> member.getValue().stream()
                        .filter(ip -> isWanted.test(member.getKey(), ip))
                        .map(ip -> new MemberListener(ip, member.getKey().port())))
                .distinct()
                .toList();
    }
}
