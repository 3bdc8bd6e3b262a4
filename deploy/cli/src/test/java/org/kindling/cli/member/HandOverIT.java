package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.member.Club.succeeded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.Production;
import org.kindling.tracker.Patience;

/** The founder hands the network over to a server, whose validator key is a wallet. */
@Tag("processes")
final class HandOverIT {
    private static final String FOUNDING = "club/validator-1.wallet";

    @TempDir
    private Path directory;

    private Club club;

    @BeforeEach
    void appointTheServer() throws IOException {
        club = new Club(directory);
        succeeded(CommandOutput.by("wallet", "new", club.path("server.wallet")));
        club.joinWithWallet("Server", club.path("server.wallet"));
        club.awaitContact("Server", "synced");
        succeeded(
                club.admin("member", "promote", club.path("server.wallet"), "--role", "validator", "--wait", "final"));
    }

    @AfterEach
    void stop() {
        club.close();
    }

    @Test
    void aRepeatedRemovalSaysThatTheValidatorIsStillNeededAndWaitsForIt() throws IOException {
        club.stop("Server");
        succeeded(club.admin("member", "revoke", club.key(FOUNDING), "--force", "--wait", "available:1"));

        CommandOutput again = club.admin("member", "revoke", club.key(FOUNDING));
        CommandOutput waiting = club.admin("member", "revoke", club.key(FOUNDING), "--wait", "final", "--timeout", "1");

        assertThat(again.err()).contains("is already removed", "keep its peer running");
        assertThat(waiting.exitCode()).isNotZero();
        assertThat(waiting.err()).contains("timed out", "the change of validators");
    }

    @Test
    void aCopyOfTheOnlyValidatorKeyStillWaitsAfterARestart() throws IOException {
        succeeded(club.admin("member", "revoke", club.key(FOUNDING), "--wait", "final"));
        Patience.until(
                "the network is too old for a first start",
                () -> club.read("me", "/v1/finality").at("/final/slot").asLong() > 40);
        club.stop("Server");
        Path copy = Files.copy(directory.resolve("server.wallet"), directory.resolve("copy.wallet"));
        PeerOptions options = PeerOptions.in(directory.resolve("New"))
                .validating(WalletFile.read(copy))
                .recordingSignaturesIn(Production.signerRecordOf(copy));
        succeeded(club.admin("invite", "create", "--save", club.path("new.invitation")));
        club.start("New", options.invitedBy(CapsuleArgument.read(club.path("new.invitation"))));
        awaitAdviceToTakeOver();

        club.stop("New");
        club.start("New", options);

        awaitAdviceToTakeOver();
    }

    private void awaitAdviceToTakeOver() throws IOException {
        Patience.until(
                "status asks for --take-over",
                () -> club.at("New", "status").out().contains("--take-over"));
    }
}
