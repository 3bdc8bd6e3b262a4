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
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.cli.support.ExitCode;

/** {@code network upgrade}, and what the later rules add for a club. */
final class RulesIT {
    @TempDir
    private Path directory;

    @Test
    void twoAdministratorsUpgradeAClubWhichThenRestsAndStillPays() throws IOException {
        try (TestNetwork club = Networks.club(directory, "--rules 1 --admins 3")) {
            club.play("""
                    admin@me$ network upgrade --idle 1h --dry-run
                    err: expire by blocks … member revoke
                    err: version 4
                    err: nothing was signed
                    """);
            assertThat(club.me().status().at("/rules/proposals")).isEmpty();
            club.play("""
                    admin@me$ invite create
                    err: only while the network runs
                    me$ network upgrade --admin-key ~/club/validator-1.wallet
                    exit: 4
                    err: is no administrator
                    admin@me$ network upgrade
                    """);
            assertThat(club.me()
                            .admin("network upgrade --withdraw --json")
                            .json()
                            .path("proposals"))
                    .isEmpty();
            assertThat(club.me().admin("network upgrade --idle 1h").text()).contains("1 of the 2 administrators");
            club.me().stop();
            club.me().start(club.asFounder());
            assertThat(club.me().run("status").out()).contains("proposed  version 4, rests up to 1h");

            JsonNode after = club.me()
                    .run("network upgrade --admin-key ~/club/admin-2.wallet --until-active --json")
                    .json();

            assertThat(after.path("idleMillis").asLong()).isEqualTo(3_600_000);
            awaitRest(club);
            long height = club.me().height();
            club.play("me$ wallet send ~/club/founder.wallet --notarize ~/club/network.spec --wait final");
            awaitRest(club);
            assertThat(club.me().height()).isGreaterThanOrEqualTo(height + 3);
            assertThat(club.me().admin("network upgrade").err()).contains("has these rules already");
        }
    }

    @Test
    void aReferenceThatCouldSplitEarlierReleasesWaitsForTheUpgrade() throws IOException {
        String text = "Gift" + Character.toString(0x13439);
        try (TestNetwork club = Networks.club(directory, "--rules 3 --unit EUR")) {
            club.play("""
                    me$ wallet send ~/club/founder.wallet --to treasury=1 --reference %s
                    exit: 4
                    err: rare, possibly invisible character … use another text … kindling network upgrade
                    me$ order new ~/club/founder.wallet --to ~/club/admin-2.wallet=1 --every year --last 2200-01-01 --reference %s
                    exit: 4
                    err: rare, possibly invisible character
                    me$ wallet send ~/club/founder.wallet --to treasury=1 --reference Gift --wait final
                    admin@me$ network upgrade --until-active
                    me$ wallet send ~/club/founder.wallet --to treasury=1 --reference %s --wait final
                    """, text, text, text);

            assertThat(club.me().run("wallet history ~/club/founder.wallet").out())
                    .contains(text);
        }
    }

    @Test
    @Tag("processes")
    void anAdministratorExcludesALostValidatorOfARestingClubAndAppointsItAgain() throws IOException {
        try (TestNetwork club = Networks.club(directory, "--idle 1h")) {
            TestPeer anna = club.join("Anna");
            club.play("admin@me$ member promote Anna --role validator --wait final");
            awaitRest(club);
            assertThat(club.me().admin("network recover").err()).contains("not stalled");
            anna.stop();
            club.play("me$ wallet send ~/club/founder.wallet --notarize ~/club/network.spec");
            club.me().awaitStall();

            club.play("""
                    me$ status
                    out: 1. start the validators … Anna … last resort … kindling network recover
                    admin@me$ network recover --exclude %s --wait final
                    err: seen within a day
                    """, anna.key());

            club.awaitRole("Anna", "member");
            anna.start();
            club.awaitContact("Anna", "synced");
            club.play("admin@me$ member promote Anna --role validator --wait final");
            awaitRest(club);
            assertThat(club.me().finality().path("validatorCount").asInt()).isEqualTo(2);
        }
    }

    @Test
    void theFoundersLaptopMayStopAsSoonAsTheHandoverHasReturned() throws IOException {
        try (TestNetwork club = Networks.club(directory, "--idle 1h")) {
            club.join("Server");
            club.awaitContact("Server", "synced");

            club.play("""
                    admin@me$ member promote Server --role validator --wait final
                    admin@me$ member revoke %s --wait final
                    err: may be switched off
                    """, club.key(club.validator(1)));
            club.me().stop();

            club.play("Server$ wallet send ~/club/founder.wallet --to Server=1 --wait final");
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

    private static void awaitRest(TestNetwork club) throws IOException {
        club.me().await("the network rests", status -> status.path("rules").has("restsUntil"));
    }
}
