package org.kindling.peer.shell.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DnsServersTest {
    @TempDir
    Path directory;

    @Test
    void theServersOfTheCurrentNetworkAreUsed() throws Exception {
        Path file = Files.writeString(directory.resolve("resolv.conf"), "nameserver 192.0.2.1\n");
        DnsServers servers = new DnsServers(file);

        assertThat(first(servers)).isEqualTo("192.0.2.1");
        Files.writeString(file, "nameserver 2001:db8::53\n");
        assertThat(first(servers)).isEqualTo("2001:db8:0:0:0:0:0:53");
    }

    @Test
    void withoutAConfiguredServerNoOtherIsAsked() throws Exception {
        DnsServers none = new DnsServers(Files.writeString(directory.resolve("resolv.conf"), "search example\n"));

        assertThatThrownBy(none::read).hasMessageStartingWith("this machine has no DNS server");
    }

    private static String first(DnsServers servers) throws SeedFailure {
        return servers.read()
                .nameServerAddressStream("seed.test")
                .next()
                .getAddress()
                .getHostAddress();
    }
}
