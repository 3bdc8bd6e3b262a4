package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.protocol.identity.Capsule;
import org.kindling.tracker.Patience;

/** What a peer advises is true for its network. */
final class AdviceIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"open", "private"})
    void aValidatorStartedWithoutItsKeySaysThatFirstWithTheCommand(String profile) throws Exception {
        try (ClubFixture club = new ClubFixture(directory, profile)) {
            club.startValidator();
            club.stop("me");

            for (int start = 0; start < 2; start++) {
                club.start(club.options("me"));

                for (String command : List.of("status", "doctor")) {
                    List<String> lines = club.ask("me", command).lines().toList();
                    assertThat(lines.get(0)).contains("was started without that key");
                    assertThat(lines.get(1))
                            .endsWith("kindling peer --data " + club.path("me") + " --validator "
                                    + club.path("club/validator-1.wallet"));
                    assertThat(lines).noneMatch(line -> line.contains("may stop"));
                }
                club.stop("me");
            }
            club.startValidator();
            assertThat(club.status("me").has("missingKey")).isFalse();
        }
    }

    @Test
    void theDirectoryOfAnOlderReleaseIsWarnedTooAndCannotTakeOverWithoutItsKey() throws Exception {
        try (ClubFixture club = new ClubFixture(directory, "private")) {
            club.startValidator();
            club.stop("me");
            Files.delete(directory.resolve("me/signing.key.pub"));

            assertThatThrownBy(() -> club.start(club.options("me").takingOver()))
                    .hasMessageContaining("add --validator FILE");
            club.start(club.options("me"));

            assertThat(club.ask("me", "status"))
                    .startsWith("! ")
                    .contains("--validator FILE")
                    .doesNotContain("may stop");
        }
    }

    @Test
    void theWarningEndsWhenAnotherPeerVotesWithTheKey() throws Exception {
        try (ClubFixture club = new ClubFixture(directory, "open")) {
            club.startValidator();
            club.stop("me");
            ClubFixture.succeed("backup", "--data", club.path("me"), club.path("old"));
            Files.delete(directory.resolve("old/node.key"));
            club.start(club.options("fresh").of(NetworkFiles.read(directory.resolve("club"))));
            club.stop("fresh");
            Files.copy(directory.resolve("fresh/node.key"), directory.resolve("old/node.key"));
            String capsule = club.startValidator()
                    .client()
                    .read("/v1/capsule")
                    .path("capsule")
                    .asText();

            club.start(club.options("old").invitedBy(Capsule.parse(capsule)));

            club.until("old", "the key is not missed", status -> !status.has("missingKey"));
            assertThat(club.status("old").has("exit")).isFalse();
        }
    }

    @Test
    @Tag("processes")
    void anAppointedValidatorNeedsNoKeyFileAndHearsNothingOfStakes() throws Exception {
        try (ClubFixture club = new ClubFixture(directory, "private")) {
            club.startValidator();
            RunningPeer anna = club.join("anna", "validator");
            Patience.until(
                    "anna has voted",
                    () -> Await.result(
                            anna.node()
                                    .ask(view -> !view.ownValidator().signed().equals(LastSigned.NOTHING)),
                            "no answer"));
            club.stop("anna");

            club.start(club.options("anna").takingOver());

            assertThat(club.status("anna").has("missingKey")).isFalse();
            assertThat(club.ask("anna", "status") + club.ask("anna", "doctor"))
                    .doesNotContain("stake", "kindling capsule");
        }
    }

    @Test
    void aRemovedMemberIsToldFirstHowItReturnsAndThatWorks() throws Exception {
        try (ClubFixture club = new ClubFixture(directory, "private")) {
            club.startValidator();
            RunningPeer bob = club.join("bob", "member");
            club.until("bob", "it has a link", status -> status.path("links").asInt() > 0);
            String key = club.status("bob").path("membership").path("key").asText();

            club.decide("member", "revoke", key);
            club.until(
                    "bob",
                    "it knows of its removal",
                    status -> status.path("membership").has("refusal"));

            String remedy = "kindling member promote " + key + " --role member";
            for (String command : List.of("status", "doctor")) {
                List<String> lines = club.ask("bob", command).lines().toList();
                assertThat(lines.get(0)).contains("removed");
                assertThat(lines.get(1)).contains(remedy);
            }
            assertThatThrownBy(() -> bob.client().find("/readyz")).hasMessageContaining(remedy);
            assertThat(CommandOutput.by(
                                    "wallet",
                                    "send",
                                    club.path("bob"),
                                    "--notarise",
                                    club.path("club/network.spec"),
                                    "--data",
                                    club.path("bob"))
                            .err())
                    .contains(remedy);

            club.decide("member", "promote", key, "--role", "member");
            club.until(
                    "bob",
                    "it is back",
                    status -> !status.path("membership").has("refusal")
                            && status.path("links").asInt() > 0);
        }
    }

    @Test
    void aLonePeerOfAPrivateNetworkIsToldToInviteAndNotToMakeACapsule() throws Exception {
        try (ClubFixture club = new ClubFixture(directory, "private")) {
            club.startValidator();

            assertThat(club.ask("me", "doctor"))
                    .contains("kindling invite create")
                    .doesNotContain("kindling capsule");
        }
    }

    @Test
    void theWalletOfAnAppointedValidatorIsNotToldToUnstake() throws Exception {
        try (ClubFixture club = new ClubFixture(directory, "community")) {
            club.startValidator();
            String wallet = club.path("club/validator-1.wallet");

            assertThat(ClubFixture.succeed("wallet", "balance", wallet, "--data", club.path("me"))
                            .err())
                    .doesNotContain("stake");
            assertThat(CommandOutput.by("wallet", "withdraw", wallet, "--data", club.path("me"))
                            .err())
                    .contains("kindling member promote")
                    .doesNotContain("wallet unstake");
        }
    }

    @Test
    void aNewClubIsToldHowLongItsInvitationLastsAndNothingOfStakes() {
        String said = ClubFixture.succeed(
                        "network",
                        "create",
                        "club",
                        "--profile",
                        "private",
                        "--slot",
                        "1s",
                        "--out",
                        directory.toString(),
                        "--invite",
                        "3",
                        "--tracker",
                        "http://127.0.0.1:7070")
                .out();

        assertThat(said)
                .contains("valid up to block 604801", "does not age while no blocks are made")
                .doesNotContain("staked", "network recover");
    }
}
