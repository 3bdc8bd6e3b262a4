package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** The tracker, one of the peers and the readers are processes, which get SIGKILL. */
@Tag("processes")
final class KilledReadersIT {
    @TempDir
    private Path directory;

    private final List<Kindling> readers = new ArrayList<>();

    @Test
    void threeReadersEndWithEachPostOnceAndInOrder() throws Exception {
        try (TestNetwork network = TestNetwork.found(directory, "club", "--profile open --slot 500ms")) {
            network.spawnTracker();
            network.peer(1).start(network.entrance());
            List<TestPeer> peers =
                    List.of(network.peer("a").spawnAsNew(), network.peer("b").start(network.entrance()));
            for (int reader = 0; reader < 3; reader++) {
                Files.createFile(directory.resolve("read" + reader));
                readers.add(follow(reader, peers.get(reader % 2)));
            }
            post(network, 300);
            awaitLines(1);

            network.killTracker();
            peers.forEach(TestPeer::kill);
            readers.get(0).kill();
            readers.get(1).kill();
            post(network, 600);
            Patience.until(
                    "the third reader misses its peer",
                    () -> readers.get(2).story().contains("nothing is lost"));
            for (int i = 0; i < 2; i++) {
                readers.add(follow(1 - i, peers.get(i).start(network.entrance())));
            }

            awaitLines(600);
            assertThat(lines(0)).hasSize(600).isEqualTo(lines(1)).isEqualTo(lines(2));
            int number = 0;
            for (String line : lines(0)) {
                number++;
                assertThat(line).contains("\"number\":" + number + ",", "\"text\":\"" + number + "\"");
            }
        } finally {
            readers.forEach(Kindling::kill);
        }
    }

    /** Begins with the first post each time. */
    private void post(TestNetwork network, int count) throws Exception {
        Files.write(
                directory.resolve("posts"),
                IntStream.rangeClosed(1, count)
                        .mapToObj(i -> "{\"id\":\"" + i + "\",\"data\":" + i + "}")
                        .toList());
        try (Kindling poster = start("< posts", network.peer(1), "post club/founder.wallet boats")) {
            Kindling.Said said = poster.end();
            assertThat(said.out().lines()).as(said.err()).hasSize(count);
        }
    }

    /** Continues after the last whole line. */
    private Kindling follow(int reader, TestPeer peer) throws IOException {
        Files.write(directory.resolve("read" + reader), lines(reader));
        return start(
                ">> read" + reader,
                peer,
                "read boats --follow --json --after " + lines(reader).size());
    }

    private Kindling start(String redirection, TestPeer peer, String line) throws IOException {
        return Kindling.start(
                List.of("bash", "-c", "exec \"$@\" " + redirection, "-"),
                directory,
                ("topic " + line + " --data " + peer.directory().getFileName()).split(" ", -1));
    }

    private void awaitLines(int count) throws IOException {
        for (int reader : List.of(0, 1, 2)) {
            Patience.until(
                    "reader " + reader + " has " + count + " posts",
                    () -> lines(reader).size() >= count);
        }
    }

    private List<String> lines(int reader) throws IOException {
        return Files.readAllLines(directory.resolve("read" + reader)).stream()
                .filter(line -> line.endsWith("}"))
                .toList();
    }
}
