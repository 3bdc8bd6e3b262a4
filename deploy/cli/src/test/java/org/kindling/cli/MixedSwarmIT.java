package org.kindling.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.tracker.Patience;

/** aria2 and libtorrent join the BitTorrent swarm of a Kindling network and connect to its peers. */
@Tag("interop")
final class MixedSwarmIT {
    private static final int BLOCKS = 3;
    private static final String REFUSED = "kindling_strangers_refused_total ";

    @TempDir
    private Path directoryPath;

    private final List<Process> clients = new ArrayList<>();

    @AfterEach
    void stopClients() {
        clients.forEach(process -> process.destroyForcibly().onExit().join());
        clients.clear();
    }

    @Test
    void networkIgnoresBitTorrentClientsInItsSwarm() throws Exception {
        try (TestNetwork network = TestNetwork.found(directoryPath, "hamlet", "--slot 1s --validators 2")) {
            network.startTracker();
            network.peer("one").holding(network.validator(1)).start(network.entrance());
            network.peer("two").holding(network.validator(2)).start(network.entrance());
            awaitLinks(network);

            String magnet = "magnet:?xt=urn:btih:"
                    + InfoHash.of(network.spec().id()).bytes().hex() + "&tr=" + network.tracker() + "/announce";
            joinAndAwaitConnections(network, libtorrent(magnet));
            stopClients();
            joinAndAwaitConnections(network, aria2(magnet));
            long height = network.peer("one").height();
            Patience.until("the chain goes on", () -> network.peer("two").height() >= height + BLOCKS);

            awaitLinks(network);
            for (String name : List.of("one", "two")) {
                assertThat(network.peer(name).read("/v1/bans").path("bans")).isEmpty();
                assertThat(metrics(network, name))
                        .doesNotContain("penalised-peer")
                        .doesNotContain("suspected");
            }
            assertThat(clients).allMatch(Process::isAlive);
        }
    }

    private static void awaitLinks(TestNetwork network) throws Exception {
        for (String name : List.of("one", "two")) {
            Patience.until(
                    name + " has one link",
                    () -> network.peer(name).read("/v1/peers").path("peers").size() == 1);
        }
    }

    private void joinAndAwaitConnections(TestNetwork network, List<String> client) throws Exception {
        double one = refused(network, "one");
        double two = refused(network, "two");
        Path log = Files.createTempFile(directoryPath, "foreign-", ".txt");
        startClient(client, log);
        Patience.until(client.get(0) + " has called both peers", () -> {
            assertThat(clients)
                    .as("the client runs; its output: %s", Files.readString(log, ISO_8859_1))
                    .allMatch(Process::isAlive);
            return refused(network, "one") > one && refused(network, "two") > two;
        });
    }

    private void startClient(List<String> command, Path log) throws IOException {
        assertThat(Path.of(command.get(0))).isExecutable();
        clients.add(new ProcessBuilder(command)
                .directory(directoryPath.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());
    }

    private List<String> libtorrent(String magnet) throws Exception {
        Path script = Path.of(MixedSwarmIT.class.getResource("join.py").toURI());
        return List.of("/usr/bin/python3", script.toString(), magnet, directoryPath.toString());
    }

    private List<String> aria2(String magnet) {
        return List.of(
                "/usr/bin/aria2c",
                "--no-conf",
                "--dir=" + directoryPath,
                "--interface=127.0.0.1",
                "--disable-ipv6",
                "--enable-dht=false",
                "--enable-peer-exchange=false",
                magnet);
    }

    /** Number of connections that did not become links. */
    private static double refused(TestNetwork network, String name) throws IOException {
        return metrics(network, name)
                .lines()
                .filter(line -> line.startsWith(REFUSED))
                .mapToDouble(line -> Double.parseDouble(line.substring(REFUSED.length())))
                .sum();
    }

    private static String metrics(TestNetwork network, String name) throws IOException {
        return new String(network.peer(name).api().readBytes("/metrics"), UTF_8);
    }
}
