package org.kindling.peer.shell.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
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

    @Test
    void namesAreSearchedAsTheSystemDoes() throws Exception {
        DnsServers servers = new DnsServers(Files.writeString(
                directory.resolve("resolv.conf"), "domain old\nsearch a.test\tb.test # c\noptions rotate ndots:2\n"));

        assertThat(servers.searched("x.y")).containsExactly("x.y.a.test", "x.y.b.test", "x.y");
        assertThat(servers.searched("x.y.z")).containsExactly("x.y.z", "x.y.z.a.test", "x.y.z.b.test");
        assertThat(servers.searched("x.")).containsExactly("x.");
    }

    @Test
    void theNameItselfIsSearchedWhateverTheFileSays() throws Exception {
        List<String> parts = List.of("search ", "options", " ndots:", "9", "\n", " ", ".", "a", "#", "ü");
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 200; i++) {
            String text = random.ints(12, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            assertThat(new DnsServers(Files.writeString(directory.resolve("resolv.conf"), text)).searched("x"))
                    .as(text)
                    .containsOnlyOnce("x");
        }
    }

    private static String first(DnsServers servers) throws SeedFailure {
        return servers.read()
                .nameServerAddressStream("seed.test")
                .next()
                .getAddress()
                .getHostAddress();
    }
}
