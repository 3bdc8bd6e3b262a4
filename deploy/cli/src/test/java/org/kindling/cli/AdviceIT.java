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
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.tracker.Patience;

/** What a peer advises is true for its network. */
final class AdviceIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"open", "private"})
    void aValidatorStartedWithoutItsKeySaysThatFirstWithTheCommand(String profile) throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile " + profile)) {
            club.me().stop();

            for (int start = 0; start < 2; start++) {
                club.me().start();

                for (String command : List.of("status", "doctor")) {
                    List<String> lines = ask(club.me(), command).lines().toList();
                    assertThat(lines.get(0)).contains("was started without that key");
                    assertThat(lines.get(1))
                            .endsWith("kindling peer --data " + club.path("me") + " --validator "
                                    + club.path("club/validator-1.wallet"));
                    assertThat(lines).noneMatch(line -> line.contains("may stop"));
                }
                club.me().stop();
            }
            club.startFounder();
            assertThat(club.me().status().has("missingKey")).isFalse();
        }
    }

    @Test
    void theDirectoryOfAnOlderReleaseIsWarnedTooAndCannotTakeOverWithoutItsKey() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile private")) {
            club.me().stop();
            Files.delete(directory.resolve("me/signing.key.pub"));

            assertThatThrownBy(() -> club.me().start("--take-over")).hasMessageContaining("add --validator FILE");
            club.me().start();

            assertThat(ask(club.me(), "status"))
                    .startsWith("! ")
                    .contains("--validator FILE")
                    .doesNotContain("may stop");
        }
    }

    @Test
    void theWarningEndsWhenAnotherPeerVotesWithTheKey() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile open")) {
            club.me().stop();
            club.play("me$ backup ~/old");
            Files.delete(directory.resolve("old/node.key"));
            club.peer("fresh").start("--network ~/club");
            club.peer("fresh").stop();
            Files.copy(directory.resolve("fresh/node.key"), directory.resolve("old/node.key"));
            String capsule = club.startFounder().capsule();

            club.peer("old").start("--join %s", capsule);

            club.peer("old").await("the key is not missed", status -> !status.has("missingKey"));
            assertThat(club.peer("old").status().has("exit")).isFalse();
        }
    }

    @Test
    @Tag("processes")
    void anAppointedValidatorNeedsNoKeyFileAndHearsNothingOfStakes() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile private")) {
            RunningPeer anna = club.join("anna", "validator").inJvm();
            Patience.until(
                    "anna has voted",
                    () -> Await.result(
                            anna.node()
                                    .ask(view -> !view.ownValidator().signed().equals(LastSigned.NOTHING)),
                            "no answer"));
            club.peer("anna").stop();

            club.peer("anna").start("--take-over");

            assertThat(club.peer("anna").status().has("missingKey")).isFalse();
            assertThat(ask(club.peer("anna"), "status") + ask(club.peer("anna"), "doctor"))
                    .doesNotContain("stake", "kindling capsule");
        }
    }

    @Test
    void aRemovedMemberIsToldFirstHowItReturnsAndThatWorks() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile private")) {
            TestPeer bob = club.join("bob");
            club.peer("bob")
                    .await("it has a link", status -> status.path("links").asInt() > 0);
            String key =
                    club.peer("bob").status().path("membership").path("key").asText();

            club.me().admin("member revoke %s", key).ok();
            club.peer("bob")
                    .await(
                            "it knows of its removal",
                            status -> status.path("membership").has("refusal"));

            String remedy = "kindling member promote " + key + " --role member";
            for (String command : List.of("status", "doctor")) {
                List<String> lines = ask(club.peer("bob"), command).lines().toList();
                assertThat(lines.get(0)).contains("removed");
                assertThat(lines.get(1)).contains(remedy);
            }
            bob.await("it has no link", status -> status.path("links").asInt() == 0);
            assertThat(ask(bob, "status")).contains("isolated: ").doesNotContain("a new address");
            assertThatThrownBy(() -> bob.api().find("/readyz")).hasMessageContaining(remedy);
            assertThat(bob.run("wallet send ~/bob --notarise ~/club/network.spec")
                            .err())
                    .contains(remedy);

            club.me().admin("member promote %s --role member", key).ok();
            club.peer("bob")
                    .await(
                            "it is back",
                            status -> !status.path("membership").has("refusal")
                                    && status.path("links").asInt() > 0);
        }
    }

    @Test
    void aLonePeerOfAPrivateNetworkIsToldToInviteAndNotToMakeACapsule() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile private")) {

            assertThat(ask(club.me(), "doctor"))
                    .contains("kindling invite create")
                    .doesNotContain("kindling capsule");
        }
    }

    @Test
    void theWalletOfAnAppointedValidatorIsNotToldToUnstake() throws Exception {
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile community")) {
            assertThat(club.me()
                            .run("wallet balance ~/club/validator-1.wallet")
                            .ok()
                            .err())
                    .doesNotContain("stake");
            assertThat(club.me()
                            .run("wallet withdraw ~/club/validator-1.wallet")
                            .err())
                    .contains("kindling member promote")
                    .doesNotContain("wallet unstake");
        }
    }

    @Test
    void aNewClubIsToldHowLongItsInvitationLastsAndNothingOfStakes() {
        String said = CommandOutput.by(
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
                .text();

        assertThat(said)
                .contains("valid up to block 604801", "does not age while no blocks are made")
                .doesNotContain("staked", "network recover");
    }

    /** Runs a command that knows only the API of a peer. */
    private static String ask(TestPeer peer, String command) {
        return CommandOutput.by(command, "--api", peer.inJvm().apiUrl()).out();
    }
}
