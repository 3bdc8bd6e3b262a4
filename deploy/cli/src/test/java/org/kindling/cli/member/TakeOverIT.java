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
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.Production;
import org.kindling.tracker.Patience;

/** The only validator is restored from a plain copy, and the machines with later blocks do not return. */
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
            Patience.until(
                    "status asks for --take-over",
                    () -> club.at("copy", "status").out().contains("--take-over"));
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
            club.join("Anna");
            club.awaitContact("Anna", "synced");
            succeeded(club.admin("member", "promote", "Anna", "--role", "validator", "--wait", "final"));
            succeeded(club.admin("member", "promote", "Anna", "--role", "member", "--wait", "final"));
            club.awaitFinality("Anna");
            club.awaitFinality("Anna");
            club.stop("Anna");
            club.stop("me");

            for (int start = 0; start < 2; start++) {
                club.start("Anna", validator("Anna"));
                Patience.until(
                        "status asks for --take-over",
                        () -> club.at("Anna", "status").out().contains("--take-over"));
                club.stop("Anna");
            }
        }
    }

    private PeerOptions validator(String name) {
        Path wallet = directory.resolve("club/validator-1.wallet");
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
