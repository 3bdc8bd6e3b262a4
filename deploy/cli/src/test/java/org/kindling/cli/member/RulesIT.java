package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.support.ExitCode;
import org.kindling.tracker.Patience;

/** {@code network upgrade}, and what version 2 of the rules adds for a club. */
final class RulesIT {
    @TempDir
    private Path directory;

    @Test
    void twoAdministratorsUpgradeAClubWhichThenRestsAndStillPays() throws IOException {
        try (Club club = new Club(directory, "--rules", "1", "--admins", "3")) {
            assertThat(club.admin("network", "upgrade", "--idle", "1h", "--dry-run")
                            .err())
                    .contains("version 2", "nothing was signed");
            assertThat(rules(club).path("proposals")).isEmpty();
            assertThat(club.admin("invite", "create").err()).contains("only while the network runs");
            CommandOutput stranger =
                    club.at("me", "network", "upgrade", "--admin-key", club.path("club/validator-1.wallet"));
            assertThat(stranger.exitCode()).isEqualTo(ExitCode.REFUSED.code());
            assertThat(stranger.err()).contains("is no administrator");

            Club.succeeded(club.admin("network", "upgrade"));
            assertThat(Club.json(club.admin("network", "upgrade", "--withdraw", "--json"))
                            .path("proposals"))
                    .isEmpty();
            assertThat(Club.succeeded(club.admin("network", "upgrade", "--idle", "1h"))
                            .out())
                    .contains("1 of the 2 administrators");
            club.stop("me");
            club.startFounder();
            assertThat(club.at("me", "status").out()).contains("proposed  version 2, rests up to 1h");

            JsonNode after = Club.json(club.at(
                    "me",
                    "network",
                    "upgrade",
                    "--admin-key",
                    club.path("club/admin-2.wallet"),
                    "--until-active",
                    "--json"));
            assertThat(after.path("idleMillis").asLong()).isEqualTo(3_600_000);
            awaitRest(club);
            long height = club.read("me", "/v1/head").path("height").asLong();
            Club.succeeded(club.at(
                    "me",
                    "wallet",
                    "send",
                    club.path("club/founder.wallet"),
                    "--notarize",
                    club.path("club/network.spec"),
                    "--wait",
                    "final"));
            awaitRest(club);
            assertThat(club.read("me", "/v1/head").path("height").asLong()).isGreaterThanOrEqualTo(height + 3);
            assertThat(club.admin("network", "upgrade").err()).contains("has these rules already");
        }
    }

    @Test
    @Tag("processes")
    void anAdministratorExcludesALostValidatorOfARestingClubAndAppointsItAgain() throws IOException {
        try (Club club = new Club(directory, "--idle", "1h")) {
            club.join("Anna");
            Club.succeeded(club.admin("member", "promote", "Anna", "--role", "validator", "--wait", "final"));
            awaitRest(club);
            assertThat(club.admin("network", "recover").err()).contains("not stalled");
            club.stop("Anna");
            Club.succeeded(club.at(
                    "me",
                    "wallet",
                    "send",
                    club.path("club/founder.wallet"),
                    "--notarize",
                    club.path("club/network.spec")));
            Patience.until(
                    "finality has stalled",
                    () -> club.read("me", "/v1/finality").path("state").asText().equals("stalled"));
            assertThat(club.at("me", "status").out())
                    .containsSubsequence("1. start the validators", "Anna", "last resort", "kindling network recover");

            assertThat(Club.succeeded(
                                    club.admin("network", "recover", "--exclude", club.key("Anna"), "--wait", "final"))
                            .err())
                    .contains("seen within a day");

            club.awaitRole("Anna", "member");
            club.start("Anna");
            club.awaitContact("Anna", "synced");
            Club.succeeded(club.admin("member", "promote", "Anna", "--role", "validator", "--wait", "final"));
            awaitRest(club);
            assertThat(club.read("me", "/v1/finality").path("validatorCount").asInt())
                    .isEqualTo(2);
        }
    }

    @Test
    void theFoundersLaptopMayStopAsSoonAsTheHandoverHasReturned() throws IOException {
        try (Club club = new Club(directory, "--idle", "1h")) {
            club.join("Server");
            club.awaitContact("Server", "synced");
            Club.succeeded(club.admin("member", "promote", "Server", "--role", "validator", "--wait", "final"));

            CommandOutput removal =
                    club.admin("member", "revoke", club.key("club/validator-1.wallet"), "--wait", "final");
            club.stop("me");

            assertThat(Club.succeeded(removal).err()).contains("may be switched off");
            Club.succeeded(club.at(
                    "Server",
                    "wallet",
                    "send",
                    club.path("club/founder.wallet"),
                    "--to",
                    "Server=1",
                    "--wait",
                    "final"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--idle 1h --rules 1|has no rest",
                "--idle 1h --consensus pow|miners cannot rest",
                "--idle 8d|to 7d",
                "--idle 1s|two slots",
                "--idle soon|not a duration",
                "--rules 99|--rules"
            })
    void impossibleRulesCreateNothing(String options, String reason) {
        CommandOutput output = CommandOutput.by(Stream.concat(
                        Stream.of(
                                "network",
                                "create",
                                "club",
                                "--out",
                                directory.resolve("club").toString()),
                        Stream.of(options.split(" ", -1)))
                .toArray(String[]::new));

        assertThat(output.exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(output.err()).contains(reason);
        assertThat(directory).isEmptyDirectory();
    }

    private static JsonNode rules(Club club) throws IOException {
        return club.read("me", "/v1/status").path("rules");
    }

    private static void awaitRest(Club club) throws IOException {
        Patience.until("the network rests", () -> rules(club).has("restsUntil"));
    }
}
