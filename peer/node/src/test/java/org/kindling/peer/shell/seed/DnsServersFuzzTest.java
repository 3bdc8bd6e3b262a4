package org.kindling.peer.shell.seed;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class DnsServersFuzzTest {
    @TempDir
    private static Path directory;

    @FuzzTest(maxDuration = "60s")
    void everyFileLeadsToTheNameAndAFewOthers(byte[] text) throws IOException {
        DnsServers servers = new DnsServers(Files.write(directory.resolve("resolv.conf"), text));

        assertThat(servers.searched("seed")).contains("seed").hasSizeLessThanOrEqualTo(7);
    }
}
