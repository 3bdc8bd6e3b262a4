package org.kindling.tracker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;

final class MemberAddressesTest {
    private static final MemberListener OWN = new MemberListener(ips("10.0.0.1").get(0), 5701);

    @Test
    void aNameCountsOnceForEachPrivateAddressOfTheOwnFamilyAndAtLeastOnce() {
        MemberAddresses members = new MemberAddresses(Map.of(
                new Endpoint("all", 5701), ips("10.0.0.1", "10.0.0.2", "fd00::1", "fd00::2", "127.0.1.1"),
                new Endpoint("public", 5701), ips("203.0.113.1"),
                new Endpoint("late", 5701), ips()));

        assertThat(members.reachableFrom(OWN)).map(MemberListener::ip).isEqualTo(ips("10.0.0.1", "10.0.0.2"));
        assertThat(members.expectedBy(OWN)).isEqualTo(4);
    }

    private static List<IpAddress> ips(String... texts) {
        return Stream.of(texts).map(text -> IpAddress.parse(text).orElseThrow()).toList();
    }
}
