package org.kindling.tracker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.FreePort;

final class MemberListenerIT {
    private static final String REMOTE = "203.0.113.77";

    @Test
    void choosesTheFirstFreeAddressOfThisMachine() throws IOException {
        Endpoint free = FreePort.place();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ClusterOptions options = ClusterOptions.of(List.of(new Endpoint("127.0.0.1", taken.getLocalPort()), free));

            MemberListener memberListener = MemberListener.of(options);

            assertThat(memberListener.port()).isEqualTo(free.port());
            assertThat(memberListener.isLoopback()).isTrue();
        }
    }

    @Test
    void reportsTheAddressesIfAllAreTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Endpoint endpoint = new Endpoint("127.0.0.1", taken.getLocalPort());

            assertThatThrownBy(() -> MemberListener.of(ClusterOptions.of(List.of(endpoint))))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(endpoint + " is taken");
        }
    }

    @Test
    void rejectsAddressesOfOtherMachines() {
        ClusterOptions others = ClusterOptions.of(List.of(new Endpoint(REMOTE, 5701)));

        assertThatThrownBy(() -> MemberListener.of(others))
                .hasMessageContaining("none of " + REMOTE + ":5701 is an address");
        assertThatThrownBy(() -> MemberListener.of(others.at(new Endpoint(REMOTE, 5702))))
                .hasMessageContaining(REMOTE + ":5702 is no address of this machine");
        assertThatThrownBy(() -> MemberListener.of(others.at(new Endpoint("0.0.0.0", 5702))))
                .hasMessageContaining("no address of this machine");
    }

    /** The setup of Debian, where the machine's own name resolves to 127.0.1.1. */
    @Test
    void rejectsLoopbackIfOtherMembersAreRemote() {
        ClusterOptions three = ClusterOptions.of(List.of(
                new Endpoint("localhost", 5701),
                new Endpoint(REMOTE, 5701),
                new Endpoint("no.such.host.invalid", 5701)));
        ClusterOptions explicit = three.at(new Endpoint("127.0.1.1", 5701));

        assertThatThrownBy(() -> MemberListener.of(three))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("means 127.0.0.1:5701", "cannot reach it", "/etc/hosts");
        assertThatThrownBy(() -> MemberListener.of(explicit)).hasMessageContaining("means 127.0.1.1:5701");
    }

    @Test
    void rejectsPublicAddresses() {
        MemberListener publicAddress =
                new MemberListener(IpAddress.parse("8.8.8.8").orElseThrow(), 5701);

        assertThatThrownBy(() -> MemberListener.firstFree(List.of(publicAddress)))
                .hasMessageContaining("8.8.8.8:5701 can be reached");
    }
}
