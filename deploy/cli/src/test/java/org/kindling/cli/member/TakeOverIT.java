package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.tracker.Patience;

/** A validator key runs in a directory that does not know all of its signatures, and no other peer can tell them. */
@Tag("processes")
final class TakeOverIT {
    private static final String KEY = "--validator ~/club/validator-1.wallet";

    @TempDir
    private Path directory;

    @Test
    void anAbandonedAttemptNeitherLetsItSignNorHindersTheNextOne() throws IOException {
        try (TestNetwork club = club()) {
            club.me().stop();
            copy(directory.resolve("me"), directory.resolve("copy"));
            club.me().start(KEY);
            club.me().awaitNewFinalBlock();
            club.me().awaitNewFinalBlock();
            club.me().admin("invite create --save ~/later.invitation").ok();
            club.me().stop();

            club.peer("copy").start(KEY + " --join ~/later.invitation --take-over");
            club.peer("copy").stop();
            club.peer("copy").start(KEY);
            awaitAdviceToTakeOver(club, "copy");
            club.peer("copy").stop();

            club.peer("copy").start(KEY + " --take-over");
            // It waits a minute for a first link.
            club.skip(Duration.ofSeconds(55));
            club.peer("copy").awaitNewFinalBlock();
            club.peer("copy").stop();
            club.peer("copy").start(KEY);
            club.peer("copy").awaitNewFinalBlock();
        }
    }

    @Test
    void aTakeOverOutlastsARestartBeforeTheNextVote() throws IOException {
        try (TestNetwork club = club()) {
            club.me().awaitNewFinalBlock();
            club.me().stop();
            try (PeerFiles files = PeerFiles.open(directory.resolve("me"), report -> {});
                    Store store = files.store(club.spec(), Runnable::run)) {
                LastSigned signed = store.storedState().lastSigned();
                LastSigned ahead =
                        new LastSigned(signed.source(), signed.target().plus(100_000), true);
                store.persist(List.of(new StoredEntry.ValidatorSigned(ahead)));
            }
            club.me().start(KEY);
            assertThat(club.me().status().toString())
                    .contains("twin-validator", "check the clock of this machine first");
            club.me().stop();

            club.me().start(KEY + " --take-over");
            club.me().stop();
            club.me().start(KEY);

            assertThat(club.me().status().toString()).contains("signed-ahead").doesNotContain("twin-validator");
        }
    }

    @Test
    void aDirectoryThatHasVotedWithAnotherKeyWaitsAlsoAfterARestart() throws IOException {
        try (TestNetwork club = club()) {
            annaVotesAndRetires(club);
            club.me().stop();

            for (int start = 0; start < 2; start++) {
                club.peer("Anna").start(KEY);
                awaitAdviceToTakeOver(club, "Anna");
                club.peer("Anna").stop();
            }
        }
    }

    @Test
    void soDoesOneThatWasOffWhenTheKeyWasAppointed() throws IOException {
        try (TestNetwork club = club()) {
            annaVotesAndRetires(club);
            club.run("wallet new ~/server.wallet").ok();
            Files.copy(directory.resolve("server.wallet"), directory.resolve("spare.wallet"));
            club.joinWithWallet("Host", "server.wallet");
            club.awaitContact("Host", "synced");
            club.play("""
                    admin@me$ member promote %s --role validator --wait final
                    admin@me$ member revoke %s --wait final
                    """, club.key("server.wallet"), club.key("club/validator-1.wallet"));
            club.peer("Host").stop();
            club.me().admin("invite create --save ~/later.invitation").ok();

            club.peer("Anna").start("--validator ~/spare.wallet --join ~/later.invitation");

            awaitAdviceToTakeOver(club, "Anna");
        }
    }

    @Test
    void aStartWithTheWrongKeyDoesNotHinderTheNextOne() throws IOException {
        try (TestNetwork club = club()) {
            club.me().awaitNewFinalBlock();
            club.me().stop();
            club.me().start("--validator ~/club/founder.wallet");
            club.me().stop();

            club.me().start(KEY);

            club.me().awaitNewFinalBlock();
        }
    }

    @Test
    void twoRestoredValidatorsGoOnAlsoIfTheOneWithoutARecordTakesOverFirst() throws IOException {
        try (TestNetwork club = club()) {
            club.me().stop();
            club.me().start(KEY);
            club.join("Anna");
            club.awaitContact("Anna", "synced");
            club.play("""
                    admin@me$ member promote Anna --role validator --wait final
                    me$ backup ~/my-backup
                    Anna$ backup ~/her-backup
                    """);
            club.me().awaitNewFinalBlock();
            club.me().awaitNewFinalBlock();
            club.peer("Anna").stop();
            club.me().stop();

            club.peer("my-backup").start(KEY);
            club.peer("her-backup").start("--take-over");
            long restored = club.peer("my-backup").height();
            Patience.until(
                    "Anna has voted for longer than a restored validator listens",
                    () -> club.peer("my-backup").height() > restored + 20);
            awaitAdviceToTakeOver(club, "my-backup");
            club.peer("my-backup").stop();
            club.peer("my-backup").start(KEY + " --take-over");

            club.peer("my-backup").awaitNewFinalBlock();
        }
    }

    /** The founder's first start records no signatures beside the wallet. */
    private TestNetwork club() throws IOException {
        TestNetwork club = TestNetwork.found(directory, "club", "--profile private --slot 500ms");
        club.me()
                .start(club.me()
                        .options()
                        .of(club.spec())
                        .invitedBy(CapsuleArgument.read(club.path("club/founders.capsule")))
                        .validating(club.keyPair(club.validator(1))));
        club.awaitRole("me", "member");
        return club;
    }

    private static void annaVotesAndRetires(TestNetwork club) throws IOException {
        club.join("Anna");
        club.awaitContact("Anna", "synced");
        club.play("""
                admin@me$ member promote Anna --role validator --wait final
                admin@me$ member promote Anna --role member --wait final
                """);
        club.peer("Anna").awaitNewFinalBlock();
        club.peer("Anna").awaitNewFinalBlock();
        club.peer("Anna").stop();
    }

    private static void awaitAdviceToTakeOver(TestNetwork club, String peer) throws IOException {
        Patience.until(
                "status asks for --take-over",
                () -> club.peer(peer).status().toString().contains("--take-over")
                        && club.peer(peer).run("status").out().contains("--take-over"));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
