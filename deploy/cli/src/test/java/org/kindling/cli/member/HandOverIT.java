package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;
import org.kindling.tracker.Patience;

/** The founder hands the network over to a server, whose validator key is a wallet. */
@Tag("processes")
final class HandOverIT {
    private static final String FOUNDING = "club/validator-1.wallet";

    @TempDir
    private Path directory;

    private TestNetwork club;

    @BeforeEach
    void appointTheServer() throws IOException {
        club = Networks.club(directory);
        club.run("wallet new ~/server.wallet").ok();
        club.joinWithWallet("Server", "server.wallet");
        club.awaitContact("Server", "synced");
        club.play("admin@me$ member promote ~/server.wallet --role validator --wait final");
    }

    @AfterEach
    void stop() {
        club.close();
    }

    @Test
    void aRepeatedRemovalSaysThatTheValidatorIsStillNeededAndWaitsForIt() throws IOException {
        club.peer("Server").stop();
        club.play("admin@me$ member revoke %s --force --wait available:1", club.key(FOUNDING));

        CommandOutput again = club.me().admin("member revoke %s", club.key(FOUNDING));
        CommandOutput waiting = club.me().admin("member revoke %s --wait final --timeout 1", club.key(FOUNDING));

        assertThat(again.err()).contains("is already removed", "keep its peer running");
        assertThat(waiting.exitCode()).isNotZero();
        assertThat(waiting.err()).contains("timed out", "the change of validators");
    }

    @Test
    void aCopyOfTheOnlyValidatorKeyStillWaitsAfterARestart() throws IOException {
        club.me().admin("member revoke %s --wait final", club.key(FOUNDING)).ok();
        Patience.until(
                "the network is too old for a first start",
                () -> club.me().finality().at("/final/slot").asLong() > 40);
        club.peer("Server").stop();
        Files.copy(directory.resolve("server.wallet"), directory.resolve("copy.wallet"));
        club.me().admin("invite create --save ~/new.invitation").ok();
        club.peer("New").start("--validator ~/copy.wallet --join ~/new.invitation");
        awaitAdviceToTakeOver();

        club.peer("New").stop();
        club.peer("New").start("--validator ~/copy.wallet");

        awaitAdviceToTakeOver();
    }

    private void awaitAdviceToTakeOver() throws IOException {
        Patience.until(
                "status asks for --take-over",
                () -> club.peer("New").run("status").out().contains("--take-over"));
    }
}
