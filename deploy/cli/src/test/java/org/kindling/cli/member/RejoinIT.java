package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.tracker.Patience;

/** Two validators exclude each other; then the peers of one side rejoin the other by the printed steps. */
@Tag("processes")
final class RejoinIT {
    @TempDir
    private Path directory;

    private TestNetwork club;

    @AfterEach
    void stop() {
        club.close();
    }

    @ParameterizedTest
    @CsvSource({"me, Anna, false", "Anna, me, true"})
    void oneSideRejoinsTheOtherAndNothingIsPaidTwice(String kept, String left, boolean isInvitationWithdrawn)
            throws IOException {
        found();
        club.peer(left).stop();
        pay(kept, "Anna=1");
        exclude(kept, left);
        if (isInvitationWithdrawn) {
            club.peer(kept).admin("member revoke ~/ben.invitation --wait final").ok();
        }
        awaitRest(kept);
        club.peer(kept).run("network export ~/kept.kindling").ok();
        club.peer(kept).stop();
        start(left);
        pay(left, "Anna=20");
        pay(left, "Anna=300");
        exclude(left, kept);
        club.peer("Ben").start("--join ~/ben.invitation");
        awaitMember(left, "Ben");
        awaitRest(left);

        assertThat(club.peer(left).run("network conflict ~/%s", kept).ok().out())
                .containsSubsequence(
                        "void",
                        "Dora pays 20 EUR to Anna",
                        "open",
                        "Dora pays 300 EUR to Anna",
                        "(Ben) joins",
                        "only in",
                        "Dora pays 1 EUR to Anna");
        assertThat(club.peer(left).run("network rejoin ~/%s", kept).err()).contains("kindling stop");
        club.peer(left).stop();
        assertThat(club.peer(left).run("network rejoin ~/Ben").err()).contains("do not contradict");
        LastSigned signed = lastSigned(left);
        JsonNode rejoined = rejoin(left, "kept.kindling");
        assertThat(rejoined.at("/formerValidators/0").asText()).isEqualTo(validator(left));
        assertThat(lastSigned(left)).isEqualTo(signed).isNotEqualTo(LastSigned.NOTHING);
        JsonNode again = rejoin(left, kept);
        assertThat(again.path("changed").asBoolean(true)).isFalse();
        assertThat(again.path("abandoned")).isEqualTo(rejoined.path("abandoned"));

        // Ben still runs with the abandoned side, which is the later one.
        start(left);
        Patience.until(
                "the two sides have met",
                () -> club.peer(left).finality().path("state").asText().equals("conflict"));
        start(kept);
        assertThat(club.peer(left)
                        .run("network conflict --resend --json")
                        .json()
                        .path("resent"))
                .hasSize(1);
        Patience.until("the open payment arrives", () -> spentByDora(left) == 301);
        Patience.until(
                "it is final",
                () -> !club.peer(left).run("network conflict").ok().out().contains("300 EUR"));
        assertThat(club.peer(left).run("network conflict").ok().out()).contains("the payer pays again");
        assertThat(club.peer(left)
                        .run("network conflict %s", club.peer(left).directory().resolve("abandoned-1"))
                        .ok()
                        .out())
                .contains("the payer pays again")
                .doesNotContain("network rejoin");
        pay(left, "Anna=20");
        assertThat(club.peer(left).run("network conflict").ok().out())
                .contains("repeated")
                .doesNotContain("the payer pays again");
        assertThat(club.peer(left)
                        .run("network conflict --resend --json")
                        .json()
                        .path("resent"))
                .isEmpty();

        club.peer("Ben").stop();
        assertThat(rejoin("Ben", kept).path("needs").asText())
                .isEqualTo(isInvitationWithdrawn ? "invitation" : "nothing");
        for (String peer : List.of(kept, left)) {
            club.peer(peer).stop();
            start(peer);
        }
        if (isInvitationWithdrawn) {
            club.peer("Ben").start("--join %s", invite(kept, "Ben", "second.invitation"));
        } else {
            club.peer("Ben").start();
        }
        awaitMember(kept, "Ben");
        appoint(kept, validator(left));
        club.peer(left)
                .run("wallet send ~/dora.wallet --to Anna=4000 --wait final")
                .ok();
        for (String peer : List.of(kept, left, "Ben")) {
            Patience.until(peer + " has each payment once", () -> spentByDora(peer) == 4321);
            assertThat(club.peer(peer).finality().path("validatorCount").asInt())
                    .isEqualTo(2);
        }
    }

    @Test
    void aTillCollectsAgainWhatItHasSettledOnTheAbandonedSide() throws IOException {
        found();
        LocalDate until = LocalDate.now(ZoneId.systemDefault()).plusDays(30);
        club.play("Anna$ tab open ~/dora.wallet --with Anna=40 --until %s", until);
        awaitRest("me");
        awaitRest("Anna");
        club.peer("Anna").stop();
        pay("me", "Anna=1");
        exclude("me", "Anna");
        awaitRest("me");
        club.me().stop();
        start("Anna");
        pay("Anna", "Anna=20");
        exclude("Anna", "me");
        club.play("""
                Anna$ tab settle ~/Anna
                $ tab accept ~/Anna %s
                Anna$ tab settle ~/Anna --close
                out: received 9 EUR
                Anna$ tab open ~/dora.wallet --with Anna=30 --another --until %s
                Anna$ tab settle ~/Anna
                err: 1 open tab
                """, club.run("tab pay ~/dora.wallet Anna=9").text(), until);
        String worthless = club.run("tab pay ~/dora.wallet Anna=5").text();
        awaitRest("Anna");
        club.peer("Anna").stop();
        rejoin("Anna", "me");
        start("Anna");
        club.play("""
                Anna$ tab settle ~/Anna
                err: the till has seen later blocks
                """);
        start("me");

        assertThat(club.peer("Anna").run("network conflict").ok().out())
                .contains("opens tab")
                .doesNotContain("EUR to kd1");
        club.play("""
                me$ wallet send ~/dora.wallet --to Anna=100 --wait final
                me$ tab settle ~/Anna
                out: received 9 EUR
                me$ wallet balance Anna
                out: 110 EUR
                $ tab accept ~/Anna %s
                exit: 4
                """, worthless);
    }

    @Test
    void aPeerThatOnlyLagsTakesNoTabFromATill() throws IOException {
        club = Networks.club(directory, "--idle 1h --unit EUR --decimals 0");
        club.join("Anna");
        club.play("""
                Anna$ wallet send ~/club/founder.wallet --to Anna=1 --wait final
                Anna$ tab settle ~/Anna
                Anna$ wallet send ~/club/founder.wallet --to Anna=2 --wait final
                """);
        awaitRest("Anna");
        club.peer("Anna").stop();
        club.play(
                "me$ tab open ~/club/founder.wallet --with Anna=40 --until %s",
                LocalDate.now(ZoneId.systemDefault()).plusDays(30));
        club.run(
                        "tab accept ~/Anna %s",
                        club.run("tab proof ~/club/founder.wallet Anna").text())
                .ok();
        club.me().stop();
        start("Anna");

        club.play("""
                Anna$ tab settle ~/Anna
                err: 1 open tab
                """);
    }

    private void found() throws IOException {
        club = Networks.club(directory, "--idle 1h --unit EUR --decimals 0");
        club.join("Anna");
        club.run("wallet new ~/dora.wallet").ok();
        club.play("""
                me$ wallet join ~/dora.wallet %s --wait final
                me$ wallet send ~/club/founder.wallet --to Dora=9000 --wait final
                """, invite("me", "Dora", "dora.invitation"));
        appoint("me", validator("Anna"));
        awaitRest("Anna");
        invite("me", "Ben", "ben.invitation");
    }

    private String invite(String peer, String name, String file) {
        club.peer(peer).admin("invite create --name %s --save ~/%s", name, file).ok();
        return club.path(file);
    }

    private void appoint(String peer, String key) throws IOException {
        club.peer(peer)
                .admin("member promote %s --role validator --wait final", key)
                .ok();
        Patience.until(
                "two validators vote",
                () -> club.peer(peer).finality().path("validatorCount").asInt() == 2);
        awaitRest(peer);
    }

    private void exclude(String peer, String absent) throws IOException {
        Patience.until(peer + " votes alone", () -> {
            JsonNode finality = club.peer(peer).finality();
            return finality.path("state").asText().equals("stalled")
                    && finality.path("votedLately").asDouble() > 0;
        });
        club.peer(peer)
                .admin("network recover --exclude %s --wait final", validator(absent))
                .ok();
    }

    private void awaitRest(String peer) throws IOException {
        Patience.until(
                peer + " rests",
                () -> club.peer(peer).finality().path("words").asText().contains("rests"));
    }

    private void awaitMember(String peer, String name) throws IOException {
        Patience.until(
                name + " is a member at " + peer,
                () -> club.peer(peer)
                        .read("/v1/members/" + club.key(name))
                        .path("role")
                        .asText()
                        .equals("member"));
    }

    private void pay(String peer, String payment) {
        club.peer(peer).run("wallet send ~/dora.wallet --to %s", payment).ok();
    }

    private JsonNode rejoin(String peer, String other) throws IOException {
        return club.peer(peer).run("network rejoin ~/%s --json", other).json();
    }

    private void start(String peer) {
        club.peer(peer).start(peer.equals("me") ? club.asFounder() : "");
    }

    private String validator(String peer) {
        return club.key(peer.equals("me") ? "club/validator-1.wallet" : peer);
    }

    private long spentByDora(String peer) throws IOException {
        return 9000
                - club.peer(peer)
                        .read("/v1/members/" + club.key("dora.wallet"))
                        .path("balance")
                        .asLong();
    }

    private LastSigned lastSigned(String peer) throws IOException {
        try (PeerFiles files = PeerFiles.open(directory.resolve(peer), report -> {});
                Store store = files.store(files.networkSpec().orElseThrow(), Runnable::run)) {
            return store.storedState().lastSigned();
        }
    }
}
