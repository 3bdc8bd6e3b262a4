package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loading classes is most of the time of a short command; unlike the time, they can be compared on any machine. */
@Tag("processes")
final class ShortCommandClassesIT {
    private static final List<String> UNNEEDED = List.of(
            "io.vertx.",
            "io.netty.",
            "io.micronaut.",
            "ch.qos.logback.",
            "com.fasterxml.jackson.databind.",
            "com.hazelcast.",
            "org.mapdb.");

    private static final String WALLET = "village/founder.wallet";

    @TempDir
    private Path directory;

    @Test
    void helpAndVersionLoadNoLibraryOfAPeer() throws Exception {
        assertLoadsOnlyTheClient("--version");
        assertLoadsOnlyTheClient("--help");
        assertLoadsOnlyTheClient("help", "wallet", "send");
    }

    @Test
    void statusBalanceAndSendLoadNoLibraryOfAPeer() throws Exception {
        CommandOutput.by(
                "network",
                "create",
                "village",
                "--out",
                directory.resolve("village").toString());
        String address = CommandOutput.by(
                        "wallet", "address", directory.resolve(WALLET).toString())
                .out()
                .strip();

        try (Kindling peer = InJvm.start(
                directory,
                "peer",
                "--network",
                "village",
                "--data",
                "me",
                "--validator",
                "village/validator-1.wallet",
                "--json")) {
            peer.ready();

            assertLoadsOnlyTheClient("status", "--data", "me");
            assertLoadsOnlyTheClient("wallet", "balance", WALLET, "--data", "me");
            assertLoadsOnlyTheClient("wallet", "send", WALLET, "--to", address + "=1", "--data", "me");
        }
    }

    private void assertLoadsOnlyTheClient(String... command) throws Exception {
        Path log = Files.createTempFile(directory, "classes-", ".txt");
        Map<String, String> logClasses =
                Map.of("JDK_JAVA_OPTIONS", "-Xlog:class+load:file=" + log.getFileName() + ":none");

        Kindling.Said result = Kindling.start(directory, logClasses, command).end();

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(Files.readAllLines(log))
                .as("classes of %s", result.line())
                .anyMatch(line -> line.startsWith(Main.class.getName()))
                .filteredOn(line -> UNNEEDED.stream().anyMatch(line::startsWith))
                .isEmpty();
    }
}
