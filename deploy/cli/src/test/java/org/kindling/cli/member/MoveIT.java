package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.cli.books.Clubs;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** {@code kindling move} in clubs that {@code init} did not found; {@code ServerIT} has the usual ones. */
@Tag("processes")
final class MoveIT {
    @TempDir
    private Path directory;

    @Test
    void aClubWithTheFirstRulesMovesAfterItsFirstServerWasLost() throws IOException {
        try (TestNetwork club = Networks.club(directory, "--rules 1")) {
            int port = FreePort.take();
            join(club, "lost", port, FileSettings.STANDARD);
            club.peer("lost").stop();
            club.awaitContact("lost", "not-linked");
            String lost = club.key("lost").substring(0, 8);

            assertThat(move(club, port, "--timeout 1").err()).contains("kindling member revoke " + lost);
            club.me().admin("member revoke %s --wait final", lost).ok();
            Files.delete(directory.resolve("invitation"));
            int next = FreePort.take();
            join(club, "server", next, FileSettings.STANDARD);
            JsonNode moved = move(club, next, "--json").json();
            club.me().stop();

            assertThat(moved.path("validators")).extracting(JsonNode::asText).containsExactly(club.key("server"));
            club.peer("server").awaitNewFinalBlock();
        }
    }

    @Test
    void aMoveIsIncompleteWhileOnlyThisComputerCanRestoreAFile() throws IOException {
        try (TestNetwork club = Networks.club(directory, "")) {
            Files.write(directory.resolve("old.bin"), new byte[2_000]);
            club.me().run("file add ~/club/founder.wallet ~/old.bin").ok();
            club.me()
                    .run("file remove ~/club/founder.wallet old.bin --wait final")
                    .ok();
            int port = FreePort.take();
            join(club, "server", port, FileSettings.of(1_000));

            Patience.until(
                    "the move names the file",
                    () -> move(club, port, "--timeout 3").err().contains("only this computer has 'old.bin'"));
        }
    }

    @Test
    void aMemberThatWasOffIsToldHowItsStopReachesTheServer() throws IOException {
        try (TestNetwork club = Clubs.found(directory, "")) {
            club.join("Anna");
            TestPeer ben = club.join("Ben");
            String order = ben.run("order new ~/Ben --to Anna=5 --every month --first 2099-01-01 --last 2099-12-31"
                            + " --wait final --json")
                    .json()
                    .at("/requests/0")
                    .asText();
            ben.stop();
            club.awaitContact("Ben", "not-linked");
            int port = FreePort.take();
            join(club, "server", port, FileSettings.STANDARD);

            assertThat(move(club, port, "").ok().err())
                    .contains("every member who runs a peer to run: kindling peers add 127.0.0.1:" + port);
            club.me().stop();
            club.peer("Anna").stop();
            ben.start(ben.options().listeningOn("127.0.0.1", FreePort.take()));
            CommandOutput stopped = ben.run("order stop ~/Ben %s", order).ok();
            assertThat(stopped.err()).containsOnlyOnce("no links").contains("kindling peers add HOST:PORT");
            assertThat(ben.run("status").out()).contains("kindling peers add HOST:PORT --data ");
            assertThat(club.run("status --api %s --token-file ~/Ben/api.token", ben.apiUrl())
                            .out())
                    .contains("kindling peers add HOST:PORT --api URL --token-file FILE");
            assertThat(club.run("invite create --admin-key ~/club/founder.wallet --data ~/nobody")
                            .err())
                    .contains("nobody")
                    .doesNotContain("damaged");
            assertThat(ben.run("order stop ~/Ben %s", order).err())
                    .contains("request-closed", "counts only once a block has it")
                    .doesNotContain("ended before");

            assertThat(ben.run("peers add 127.0.0.1:%s", FreePort.take()).ok().err())
                    .contains("repeat the command after its next start");
            ben.run("peers add 127.0.0.1:%s", port).ok();
            Patience.until(
                    "the stop is final",
                    () -> ben.read("/v1/txs/" + stopped.text())
                            .path("status")
                            .asText()
                            .equals("final"));
        }
    }

    @Test
    void aMoveNeedsAValidatorAndEnoughAdministrators() throws IOException {
        try (TestNetwork club = Networks.club(directory, "--admins 3")) {
            club.join("Anna");

            CommandOutput alone = club.me().admin("move 127.0.0.1 --json");
            CommandOutput elsewhere =
                    club.peer("Anna").admin("move 127.0.0.1 --admin-key ~/club/admin-2.wallet --json");

            assertThat(alone.failure().path("reason").asText()).isEqualTo("approvals-missing");
            assertThat(elsewhere.failure().path("reason").asText()).isEqualTo("not-a-validator");
        }
    }

    @Test
    void twoSignersOfTheTreasuryApproveTheServer() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            club.play("me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait final");
            int port = FreePort.take();
            join(club, "server", port, FileSettings.STANDARD);

            assertThat(move(club, port, "").err()).contains("two signers", "member promote " + club.key("server"));
            assertThat(move(club, port, "--admin-key ~/anna.wallet --admin-key ~/ben.wallet")
                            .ok()
                            .out())
                    .contains("The club has moved");
        }
    }

    /** The command gives up twice before the server starts; its peer still dials. */
    private void join(TestNetwork club, String name, int port, FileSettings files) throws IOException {
        for (int run = 0; run < 2; run++) {
            assertThat(move(club, port, "--timeout 1").err())
                    .contains("waiting for the server to join", "repeat the command");
        }
        club.peer(name)
                .start(CapsuleArgument.accept(
                        club.peer(name).options().listeningOn("127.0.0.1", port).storing(files),
                        club.path("invitation")));
        club.me().run("peers add 127.0.0.1:%s", port).ok();
        club.awaitRole(name, "member");
    }

    private static CommandOutput move(TestNetwork club, int port, String options) {
        return club.me().admin("move 127.0.0.1:%s --save ~/invitation " + options, port);
    }
}
