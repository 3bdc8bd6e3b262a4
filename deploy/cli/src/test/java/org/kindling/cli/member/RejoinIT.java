package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.tracker.Patience;

/** Two validators exclude each other; then the peers of one side rejoin the other by the printed steps. */
@Tag("processes")
final class RejoinIT {
    @TempDir
    private Path directory;

    private Club club;

    @AfterEach
    void stop() {
        club.close();
    }

    @ParameterizedTest
    @CsvSource({"me, Anna, false", "Anna, me, true"})
    void oneSideRejoinsTheOtherAndNothingIsPaidTwice(String kept, String left, boolean isInvitationWithdrawn)
            throws IOException {
        found();
        club.stop(left);
        pay(kept, "Anna=1");
        exclude(kept, left);
        if (isInvitationWithdrawn) {
            decide(kept, "member", "revoke", club.path("ben.invitation"));
        }
        awaitRest(kept);
        run(kept, "network", "export", club.path("kept.kindling"));
        club.stop(kept);
        start(left);
        pay(left, "Anna=20");
        pay(left, "Anna=300");
        exclude(left, kept);
        club.start(
                "Ben",
                PeerOptions.in(directory.resolve("Ben")).invitedBy(CapsuleArgument.read(club.path("ben.invitation"))));
        awaitMember(left, "Ben");
        awaitRest(left);

        assertThat(run(left, "network", "conflict", club.path(kept)).out())
                .containsSubsequence(
                        "void",
                        "Dora pays 20 EUR to Anna",
                        "open",
                        "Dora pays 300 EUR to Anna",
                        "(Ben) joins",
                        "only in",
                        "Dora pays 1 EUR to Anna");
        assertThat(club.at(left, "network", "rejoin", club.path(kept)).err()).contains("kindling stop");
        club.stop(left);
        assertThat(club.at(left, "network", "rejoin", club.path("Ben")).err()).contains("do not contradict");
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
                () -> club.read(left, "/v1/finality").path("state").asText().equals("conflict"));
        start(kept);
        assertThat(Club.json(run(left, "network", "conflict", "--resend", "--json"))
                        .path("resent"))
                .hasSize(1);
        Patience.until("the open payment arrives", () -> spentByDora(left) == 301);
        Patience.until(
                "it is final", () -> !run(left, "network", "conflict").out().contains("300 EUR"));
        assertThat(run(left, "network", "conflict").out()).contains("the payer pays again");
        assertThat(run(left, "network", "conflict", club.path(left + "/abandoned-1"))
                        .out())
                .contains("the payer pays again")
                .doesNotContain("network rejoin");
        pay(left, "Anna=20");
        assertThat(run(left, "network", "conflict").out()).contains("repeated").doesNotContain("the payer pays again");
        assertThat(Club.json(run(left, "network", "conflict", "--resend", "--json"))
                        .path("resent"))
                .isEmpty();

        club.stop("Ben");
        assertThat(rejoin("Ben", kept).path("needs").asText())
                .isEqualTo(isInvitationWithdrawn ? "invitation" : "nothing");
        for (String peer : List.of(kept, left)) {
            club.stop(peer);
            start(peer);
        }
        PeerOptions ben = PeerOptions.in(directory.resolve("Ben"));
        if (isInvitationWithdrawn) {
            ben = ben.invitedBy(CapsuleArgument.read(invite(kept, "Ben", "second.invitation")));
        }
        club.start("Ben", ben);
        awaitMember(kept, "Ben");
        appoint(kept, validator(left));
        run(left, "wallet", "send", club.path("dora.wallet"), "--to", "Anna=4000", "--wait", "final");
        for (String peer : List.of(kept, left, "Ben")) {
            Patience.until(peer + " has each payment once", () -> spentByDora(peer) == 4321);
            assertThat(club.read(peer, "/v1/finality").path("validatorCount").asInt())
                    .isEqualTo(2);
        }
    }

    private void found() throws IOException {
        club = new Club(directory, "--idle", "1h", "--unit", "EUR", "--decimals", "0");
        club.join("Anna");
        Club.succeeded(CommandOutput.by("wallet", "new", club.path("dora.wallet")));
        run(
                "me",
                "wallet",
                "join",
                club.path("dora.wallet"),
                invite("me", "Dora", "dora.invitation"),
                "--wait",
                "final");
        run("me", "wallet", "send", club.path("club/founder.wallet"), "--to", "Dora=9000", "--wait", "final");
        appoint("me", validator("Anna"));
        awaitRest("Anna");
        invite("me", "Ben", "ben.invitation");
    }

    private String invite(String peer, String name, String file) {
        Club.succeeded(club.adminAt(peer, "invite", "create", "--name", name, "--save", club.path(file)));
        return club.path(file);
    }

    private void appoint(String peer, String key) throws IOException {
        decide(peer, "member", "promote", key, "--role", "validator");
        Patience.until(
                "two validators vote",
                () -> club.read(peer, "/v1/finality").path("validatorCount").asInt() == 2);
        awaitRest(peer);
    }

    private void exclude(String peer, String absent) throws IOException {
        Patience.until(peer + " votes alone", () -> {
            JsonNode finality = club.read(peer, "/v1/finality");
            return finality.path("state").asText().equals("stalled")
                    && finality.path("votedLately").asDouble() > 0;
        });
        decide(peer, "network", "recover", "--exclude", validator(absent));
    }

    private void awaitRest(String peer) throws IOException {
        Patience.until(
                peer + " rests",
                () -> club.read(peer, "/v1/finality").path("words").asText().contains("rests"));
    }

    private void awaitMember(String peer, String name) throws IOException {
        Patience.until(
                name + " is a member at " + peer,
                () -> club.read(peer, "/v1/members/" + club.key(name))
                        .path("role")
                        .asText()
                        .equals("member"));
    }

    private void decide(String peer, String... words) {
        Club.succeeded(club.adminAt(
                peer,
                Stream.concat(Stream.of(words), Stream.of("--wait", "final")).toArray(String[]::new)));
    }

    private CommandOutput run(String peer, String... words) {
        return Club.succeeded(club.at(peer, words));
    }

    private void pay(String peer, String payment) {
        run(peer, "wallet", "send", club.path("dora.wallet"), "--to", payment);
    }

    private JsonNode rejoin(String peer, String other) throws IOException {
        return Club.json(club.at(peer, "network", "rejoin", club.path(other), "--json"));
    }

    private void start(String peer) {
        if (peer.equals("me")) {
            club.startFounder();
        } else {
            club.start(peer);
        }
    }

    private String validator(String peer) {
        return club.key(peer.equals("me") ? "club/validator-1.wallet" : peer);
    }

    private long spentByDora(String peer) throws IOException {
        return 9000
                - club.read(peer, "/v1/members/" + club.key("dora.wallet"))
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
