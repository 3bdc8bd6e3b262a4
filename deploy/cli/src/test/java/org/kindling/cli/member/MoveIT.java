package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.member.Club.json;
import static org.kindling.cli.member.Club.succeeded;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.tracker.FreePort;

/** {@code kindling move} in clubs that {@code init} did not found; {@code ServerIT} has the usual ones. */
@Tag("processes")
final class MoveIT {
    @TempDir
    private Path directory;

    @Test
    void aClubWithTheFirstRulesMovesAfterItsFirstServerWasLost() throws IOException {
        try (Club club = new Club(directory, "--rules", "1")) {
            int port = FreePort.take();
            join(club, "lost", port);
            club.stop("lost");
            club.awaitContact("lost", "not-linked");
            String lost = club.key("lost").substring(0, 8);

            assertThat(move(club, port, "--timeout", "1").err()).contains("kindling member revoke " + lost);
            succeeded(club.admin("member", "revoke", lost, "--wait", "final"));
            Files.delete(directory.resolve("invitation"));
            int next = FreePort.take();
            join(club, "server", next);
            JsonNode moved = json(move(club, next, "--json"));
            club.stop("me");

            assertThat(moved.path("validators")).extracting(JsonNode::asText).containsExactly(club.key("server"));
            club.awaitFinality("server");
        }
    }

    @Test
    void aMoveNeedsAValidatorAndEnoughAdministrators() throws IOException {
        try (Club club = new Club(directory, "--admins", "3")) {
            club.join("Anna");

            CommandOutput alone = club.admin("move", "127.0.0.1", "--json");
            CommandOutput elsewhere = club.adminAt(
                    "Anna", "move", "127.0.0.1", "--admin-key", club.path("club/admin-2.wallet"), "--json");

            assertThat(alone.failure().path("reason").asText()).isEqualTo("approvals-missing");
            assertThat(elsewhere.failure().path("reason").asText()).isEqualTo("not-a-validator");
        }
    }

    /** The command gives up twice before the server starts; its peer still dials. */
    private void join(Club club, String name, int port) throws IOException {
        for (int run = 0; run < 2; run++) {
            assertThat(move(club, port, "--timeout", "1").err())
                    .contains("waiting for the server to join", "repeat the command");
        }
        club.start(
                name,
                CapsuleArgument.accept(
                        PeerOptions.in(directory.resolve(name)).listeningOn("127.0.0.1", port),
                        club.path("invitation")));
        succeeded(club.at("me", "peers", "add", "127.0.0.1:" + port));
        club.awaitRole(name, "member");
    }

    private static CommandOutput move(Club club, int port, String... options) {
        return club.admin(Stream.concat(
                        Stream.of("move", "127.0.0.1:" + port, "--save", club.path("invitation")), Stream.of(options))
                .toArray(String[]::new));
    }
}
