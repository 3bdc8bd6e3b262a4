package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** Files outlive killed processes, failing disks and their origin. */
final class FileFaultsIT {
    private static final int MIB = 1 << 20;

    @TempDir
    private Path directory;

    @Test
    @Tag("processes")
    void aTransferSurvivesTheKillOfEitherEndAndTheFileOutlivesOriginAndTracker() throws Exception {
        Path original = random("video", 8 * MIB);
        try (TestNetwork club = TestNetwork.found(directory, "club", "--profile private --slot 500ms")) {
            club.startTracker();
            TestPeer me = club.me().spawn(club.asFounder() + " --file-upload 1MiB --remember");
            club.awaitRole("me", "member");
            TestPeer anna = club.join("Anna");
            anna.stop();
            anna.spawn();
            me.run("file add ~/club/founder.wallet ~/video --wait final").ok();

            awaitStored(anna, 1);
            anna.kill();
            anna.spawn();
            awaitStored(anna, 3 * MIB);
            me.kill();
            me.spawn();
            me.run("file add ~/club/founder.wallet ~/video --copies 1").ok();
            assertThat(club.run("options --data ~/me").text()).containsSubsequence("--file-upload", "1MiB");

            TestPeer ben = club.join("Ben");
            ben.stop();
            me.kill();
            club.killTracker();
            club.shell("rm -rf Ben/files");
            ben.start("--join " + anna.capsule());
            Patience.until(
                    "Ben has a second copy", () -> file(ben).path("copies").asInt() == 2);
            anna.kill();

            ben.run("file get video --to ~/inbox").ok();
            assertThat(directory.resolve("inbox/video")).hasSameBinaryContentAs(original);
            Patience.until(
                    "Ben counts only its own copy",
                    () -> file(ben).path("copies").asInt() == 1);
        }
    }

    @Test
    @Tag("processes")
    void rotIsRepairedAnErasureReachesAPeerThatWasOffAndARemovedMemberGetsNothing() throws Exception {
        Path original = random("scan", MIB);
        random("later", MIB + 1);
        try (TestNetwork club = Networks.club(directory)) {
            TestPeer me = club.me();
            TestPeer anna = club.join("Anna");
            me.run("file add ~/club/founder.wallet ~/scan --copies 1").ok();

            rot(anna, MIB / 2);
            assertThat(anna.run("file check --json").json().path("damaged").asInt())
                    .isPositive();
            assertThat(Arrays.copyOf(Files.readAllBytes(contents(anna).get(0)), MIB))
                    .isEqualTo(Files.readAllBytes(original));

            anna.stop();
            rot(me, 5);
            club.play("""
                    me$ file check
                    exit: 3
                    err: no checked copy is left of 'scan' … kindling file add
                    me$ file get scan --to ~/inbox
                    exit: 3
                    err: neither this peer nor a linked one
                    me$ file add ~/club/founder.wallet ~/scan
                    me$ file get scan --to ~/inbox
                    me$ file remove ~/club/founder.wallet scan --now --wait final
                    """);
            assertThat(contents(anna)).hasSize(1);
            anna.start();
            Patience.until(
                    "both disks are empty",
                    () -> contents(me).isEmpty() && contents(anna).isEmpty());

            club.join("Ben");
            club.play("""
                    admin@me$ member revoke Anna --wait final
                    me$ file add ~/club/founder.wallet ~/later --copies 1
                    me$ file add ~/Anna ~/scan
                    exit: 4
                    err: nothing was signed
                    Anna$ file get later --to ~/inbox
                    exit: 4
                    """);
            assertThat(contents(anna)).isEmpty();
        }
    }

    @Test
    @Tag("processes")
    void aRestorationWaitsForARemovalThatIsInNoBlockYet() throws Exception {
        random("scan", 100);
        try (TestNetwork club = Networks.club(directory)) {
            club.join("Anna");
            club.play("Anna$ file add ~/Anna ~/scan --wait final");
            club.me().stop();
            club.play("""
                    Anna$ wallet send ~/club/founder.wallet --to Anna=1
                    Anna$ file remove ~/club/founder.wallet scan --timeout 0
                    exit: 3
                    err: may count
                    Anna$ file restore ~/club/founder.wallet scan --timeout 0
                    exit: 3
                    err: timed out … an earlier change of files by this account still waits, so nothing was signed
                    """);
            club.startFounder();
            club.play("""
                    Anna$ file restore ~/club/founder.wallet scan
                    no err: nothing was signed
                    Anna$ file list
                    out: scan
                    no out: removed
                    """);
        }
    }

    @Test
    @Tag("interop")
    void aFullDiskStopsFilesButNotTheLedgerAndBothGoOnOnceThereIsRoom() throws Exception {
        Path original = random("video", 6 * MIB);
        try (TestNetwork club = Networks.club(directory)) {
            TestPeer anna = club.join("Anna");
            anna.stop();
            club.shell("mkdir small && mount -t tmpfs -o size=4m,mode=0700 tmpfs small");
            try {
                club.shell("mkdir small/files && ln -s ../small/files Anna/files");
                anna.start("--file-reserve 1MiB");
                club.me().run("file add ~/club/founder.wallet ~/video").ok();
                anna.await(
                        "it has no room",
                        status -> status.at("/files/problem/reason").asText().equals("disk-full"));
                club.play("""
                        Anna$ status
                        out: no room for files
                        Anna$ wallet send ~/club/founder.wallet --to Anna=1 --wait final
                        me$ file get video --to ~/small/inbox
                        exit: 1
                        err: the disk is full … the same command continues
                        """);
                assertThat(directory.resolve("small/inbox/video")).doesNotExist();

                club.shell("mount -o remount,size=32m small");
                club.me().run("file get video --to ~/small/inbox").ok();
                assertThat(directory.resolve("small/inbox/video")).hasSameBinaryContentAs(original);
                CommandOutput _ = anna.run("file check");
                club.me()
                        .run("file add ~/club/founder.wallet ~/video --copies 1")
                        .ok();
            } finally {
                anna.kill();
                club.shell("umount --lazy small");
            }
        }
    }

    private Path random(String name, int size) throws IOException {
        byte[] bytes = new byte[size];
        new SplittableRandom(size).nextBytes(bytes);
        return Files.write(directory.resolve(name), bytes);
    }

    private static JsonNode file(TestPeer peer) throws IOException {
        return peer.read("/v1/files").at("/files/0");
    }

    private static void awaitStored(TestPeer peer, long bytes) throws IOException {
        Patience.until(
                peer + " has " + bytes + " bytes",
                () -> file(peer).path("storedBytes").asLong() >= bytes);
    }

    private static void rot(TestPeer peer, long position) throws IOException {
        try (FileChannel channel = FileChannel.open(contents(peer).get(0), StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(16), position);
        }
    }

    /** Reads no attributes, because the peer may delete a file meanwhile. */
    private static List<Path> contents(TestPeer peer) throws IOException {
        List<Path> contents = new ArrayList<>();
        try (Stream<Path> folders = Files.list(peer.directory().resolve("files"))) {
            for (Path folder : folders.toList()) {
                try (Stream<Path> files = Files.list(folder)) {
                    files.forEach(contents::add);
                }
            }
        }
        return contents;
    }
}
