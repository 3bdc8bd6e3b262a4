package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.cli.support.ExitCode;

/** The commands that found networks and start peers apply an option, refuse it, or warn. No peer is started. */
final class IgnoredOptionsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "peer --data DIR/me, --dns-server 127.0.0.1:53",
        "peer --data DIR/me, --accept-terms",
        "peer --data DIR/me --proxy socks5://127.0.0.1:9050, --lan",
        "peer --data DIR/me --proxy socks5://127.0.0.1:9050, --dht",
        "peer --data DIR/me --proxy socks5://127.0.0.1:9050, --dns-seed seed.example",
        "join DIR/none --data DIR/me, --accept-terms",
        "network create v --out DIR/v, --admins 3",
        "network create v --out DIR/v, --admins-needed 1",
        "network create v --out DIR/v, --tracker http://127.0.0.1:7070",
        "network create v --out DIR/v --profile private, --min-stake 5"
    })
    void anOptionWithoutEffectIsNamed(String line, String option) {
        assertThat(run(line + " " + option).err()).containsOnlyOnce(option.split(" ", 2)[0] + " has no effect");
        assertThat(run(line).err()).doesNotContain("has no effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--unit USD", "--decimals 0", "--unit EUR --decimals 3"})
    void aRepeatedInitRefusesAnotherUnit(String options) {
        run("network create club --out DIR/club --profile private --unit EUR --decimals 2");

        CommandOutput again = run("init club --out DIR/club --data DIR/me " + options);

        assertThat(again.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(again.err()).contains("the unit EUR and 2 decimals");
    }

    @ParameterizedTest
    @CsvSource({
        "--listen TAKEN, is in use",
        "--listen 127.0.0.1:0 --public-listen TAKEN, is in use",
        "--listen nowhere, --listen",
        "--advertise nowhere, --advertise",
        "--tracker nowhere, --tracker",
        "--public-url https://club.example, --public-listen"
    })
    void anInitThatCannotStartItsPeerFoundsNothing(String options, String reason) throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            CommandOutput failed = run("init club --out DIR/club --data DIR/me "
                    + options.replace("TAKEN", "127.0.0.1:" + taken.getLocalPort()));

            assertThat(failed.exitCode()).isNotZero();
            assertThat(failed.err()).contains(reason);
            assertThat(directory).isEmptyDirectory();
        }
    }

    private CommandOutput run(String line) {
        return CommandOutput.by(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("DIR", directory.toString()))
                .toArray(String[]::new));
    }
}
