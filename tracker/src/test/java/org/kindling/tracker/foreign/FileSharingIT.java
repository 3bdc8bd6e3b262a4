package org.kindling.tracker.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.FutureResult;
import org.kindling.tracker.Patience;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;
import org.kindling.tracker.front.TrackerStats;

/** aria2 and libtorrent exchange a file and find each other only through the tracker. */
@Tag("interop")
final class FileSharingIT {
    private static final int TWO = 2;

    @TempDir
    private Path directory;

    private Vertx vertx;
    private Tracker tracker;
    private final SharedFile file = new SharedFile();

    @BeforeEach
    void start() {
        vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));
        tracker = FutureResult.now(Tracker.start(vertx, TrackerOptions.standard()));
    }

    @AfterEach
    void stop() {
        FutureResult.now(vertx.close());
    }

    @Test
    void libtorrentDownloadsFromAria2OverHttp() throws Exception {
        Path torrent = file.torrent(directory, tracker.url() + "/announce");
        Path here = directory("here");
        Path there = directory("there");
        file.complete(here);

        try (ExternalProgram seeder = aria2(torrent, here)) {
            awaitListed(seeder, 1);
            try (ExternalProgram leecher = libtorrent(torrent, there)) {
                Patience.until("the file is complete", () -> areRunning(seeder, leecher) && file.isWhole(there));
                awaitListed(leecher, TWO);
            }
        }

        assertThat(stats().swarmAnnounces()).isGreaterThanOrEqualTo(TWO);
        assertNoErrors();
    }

    @Test
    void aria2DownloadsFromLibtorrentOverUdp() throws Exception {
        Path torrent = file.torrent(directory, tracker.udpUrl().orElseThrow() + "/announce");
        Path here = directory("here");
        Path there = directory("there");
        file.complete(here);

        try (ExternalProgram seeder = libtorrent(torrent, here)) {
            awaitListed(seeder, 1);
            try (ExternalProgram leecher = aria2(torrent, there)) {
                Patience.until("the file is complete", () -> areRunning(seeder, leecher) && file.isWhole(there));
                awaitListed(leecher, TWO);
            }
        }

        assertThat(stats().swarmAnnounces()).isGreaterThanOrEqualTo(TWO);
        assertNoErrors();
    }

    private static boolean areRunning(ExternalProgram one, ExternalProgram other) {
        return one.isRunning() && other.isRunning();
    }

    private void awaitListed(ExternalProgram program, int peers) {
        Patience.until(
                "the tracker lists " + peers + " peers", () -> program.isRunning() && stats().barePeers() == peers);
    }

    private void assertNoErrors() {
        assertThat(stats().refusals())
                .allSatisfy((reason, count) -> assertThat(count).as(reason).isZero());
        assertThat(stats().datagramsIgnored().get("malformed")).isZero();
    }

    private Path directory(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }

    private ExternalProgram libtorrent(Path torrent, Path shared) throws Exception {
        return ExternalProgram.libtorrent(List.of(), directory, torrent, shared, "127.0.0.1:" + FreePort.take());
    }

    /** The DHT is enabled, because aria2 uses no UDP trackers without it, but has no bootstrap nodes. */
    private ExternalProgram aria2(Path torrent, Path shared) throws IOException {
        return ExternalProgram.start(
                "aria2",
                directory,
                List.of(
                        "/usr/bin/aria2c",
                        "--no-conf",
                        "--dir=" + shared,
                        "--interface=127.0.0.1",
                        "--disable-ipv6",
                        "--listen-port=" + FreePort.take(),
                        "--enable-dht",
                        "--dht-listen-port=" + FreePort.take(),
                        "--dht-file-path=" + directory.resolve("dht.dat"),
                        "--seed-ratio=0",
                        "--bt-hash-check-seed",
                        "--check-integrity",
                        "--file-allocation=none",
                        torrent.toString()));
    }

    private TrackerStats stats() {
        return FutureResult.now(tracker.stats());
    }
}
