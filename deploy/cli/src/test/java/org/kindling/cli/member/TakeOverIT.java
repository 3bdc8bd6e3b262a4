package org.kindling.cli.member;

import static org.kindling.cli.member.Club.succeeded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.Production;
import org.kindling.tracker.Patience;

/** A validator key runs in a directory that does not know all of its signatures, and no other peer can tell them. */
@Tag("processes")
final class TakeOverIT {
    @TempDir
    private Path directory;

    @Test
    void anAbandonedAttemptNeitherLetsItSignNorHindersTheNextOne() throws IOException {
        try (Club club = new Club(directory)) {
            club.stop("me");
            copy(directory.resolve("me"), directory.resolve("copy"));
            club.start("me", validator("me"));
            club.awaitFinality("me");
            club.awaitFinality("me");
            succeeded(club.admin("invite", "create", "--save", club.path("later.invitation")));
            club.stop("me");

            club.start(
                    "copy",
                    validator("copy")
                            .invitedBy(CapsuleArgument.read(club.path("later.invitation")))
                            .takingOver());
            club.stop("copy");
            club.start("copy", validator("copy"));
            awaitAdviceToTakeOver(club, "copy");
            club.stop("copy");

            club.start("copy", validator("copy").takingOver());
            club.awaitFinality("copy");
            club.stop("copy");
            club.start("copy", validator("copy"));
            club.awaitFinality("copy");
        }
    }

    @Test
    void aDirectoryThatHasVotedWithAnotherKeyWaitsAlsoAfterARestart() throws IOException {
        try (Club club = new Club(directory)) {
            annaVotesAndRetires(club);
            club.stop("me");

            for (int start = 0; start < 2; start++) {
                club.start("Anna", validator("Anna"));
                awaitAdviceToTakeOver(club, "Anna");
                club.stop("Anna");
            }
        }
    }

    @Test
    void soDoesOneThatWasOffWhenTheKeyWasAppointed() throws IOException {
        try (Club club = new Club(directory)) {
            annaVotesAndRetires(club);
            succeeded(CommandOutput.by("wallet", "new", club.path("server.wallet")));
            Files.copy(directory.resolve("server.wallet"), directory.resolve("spare.wallet"));
            club.joinWithWallet("Host", club.path("server.wallet"));
            club.awaitContact("Host", "synced");
            succeeded(club.admin(
                    "member", "promote", club.key("server.wallet"), "--role", "validator", "--wait", "final"));
            succeeded(club.admin("member", "revoke", club.key("club/validator-1.wallet"), "--wait", "final"));
            club.stop("Host");
            succeeded(club.admin("invite", "create", "--save", club.path("later.invitation")));

            club.start(
                    "Anna",
                    validator("Anna", "spare.wallet").invitedBy(CapsuleArgument.read(club.path("later.invitation"))));

            awaitAdviceToTakeOver(club, "Anna");
        }
    }

    @Test
    void aStartWithTheWrongKeyDoesNotHinderTheNextOne() throws IOException {
        try (Club club = new Club(directory)) {
            club.awaitFinality("me");
            club.stop("me");
            club.start("me", validator("me", "club/founder.wallet"));
            club.stop("me");

            club.start("me", validator("me"));

            club.awaitFinality("me");
        }
    }

    @Test
    void twoRestoredValidatorsGoOnAlsoIfTheOneWithoutARecordTakesOverFirst() throws IOException {
        try (Club club = new Club(directory)) {
            club.stop("me");
            club.start("me", validator("me"));
            club.join("Anna");
            club.awaitContact("Anna", "synced");
            succeeded(club.admin("member", "promote", "Anna", "--role", "validator", "--wait", "final"));
            succeeded(club.at("me", "backup", club.path("my-backup")));
            succeeded(club.at("Anna", "backup", club.path("her-backup")));
            club.awaitFinality("me");
            club.awaitFinality("me");
            club.stop("Anna");
            club.stop("me");

            club.start("my-backup", validator("my-backup"));
            club.start(
                    "her-backup",
                    PeerOptions.in(directory.resolve("her-backup")).takingOver());
            long restored = club.read("my-backup", "/v1/head").path("height").asLong();
            Patience.until(
                    "Anna has voted for longer than a restored validator listens",
                    () -> club.read("my-backup", "/v1/head").path("height").asLong() > restored + 20);
            awaitAdviceToTakeOver(club, "my-backup");
            club.stop("my-backup");
            club.start("my-backup", validator("my-backup").takingOver());

            club.awaitFinality("my-backup");
        }
    }

    private static void annaVotesAndRetires(Club club) throws IOException {
        club.join("Anna");
        club.awaitContact("Anna", "synced");
        succeeded(club.admin("member", "promote", "Anna", "--role", "validator", "--wait", "final"));
        succeeded(club.admin("member", "promote", "Anna", "--role", "member", "--wait", "final"));
        club.awaitFinality("Anna");
        club.awaitFinality("Anna");
        club.stop("Anna");
    }

    private static void awaitAdviceToTakeOver(Club club, String peer) throws IOException {
        Patience.until(
                "status asks for --take-over",
                () -> club.at(peer, "status").out().contains("--take-over"));
    }

    private PeerOptions validator(String name) {
        return validator(name, "club/validator-1.wallet");
    }

    private PeerOptions validator(String name, String walletName) {
        Path wallet = directory.resolve(walletName);
        return PeerOptions.in(directory.resolve(name))
                .validating(WalletFile.read(wallet))
                .recordingSignaturesIn(Production.signerRecordOf(wallet));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
