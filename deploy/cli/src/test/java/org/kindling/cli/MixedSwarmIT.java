package org.kindling.cli;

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
        try (MinerCluster cluster = new MinerCluster(directoryPath)) {
            cluster.beginTracker();
            cluster.peer("one");
            cluster.peer("two");
            awaitLinks(cluster);

            String magnet =
                    "magnet:?xt=urn:btih:" + cluster.swarm().bytes().hex() + "&tr=" + cluster.tracker() + "/announce";
            joinAndAwaitConnections(cluster, libtorrent(magnet));
            stopClients();
            joinAndAwaitConnections(cluster, aria2(magnet));
            long height = cluster.height("one");
            Patience.until("the chain goes on", () -> cluster.height("two") >= height + BLOCKS);

            awaitLinks(cluster);
            for (String name : List.of("one", "two")) {
                assertThat(cluster.api(name).read("/v1/bans").path("bans")).isEmpty();
                assertThat(metrics(cluster, name))
                        .doesNotContain("penalised-peer")
                        .doesNotContain("suspected");
            }
            assertThat(clients).allMatch(Process::isAlive);
        }
    }

    private static void awaitLinks(MinerCluster cluster) throws Exception {
        for (String name : List.of("one", "two")) {
            Patience.until(
                    name + " has one link",
                    () -> cluster.api(name).read("/v1/peers").path("peers").size() == 1);
        }
    }

    private void joinAndAwaitConnections(MinerCluster cluster, List<String> client) throws Exception {
        double one = refused(cluster, "one");
        double two = refused(cluster, "two");
        startClient(client);
        Patience.until(
                client.get(0) + " has called both peers",
                () -> refused(cluster, "one") > one && refused(cluster, "two") > two);
    }

    private void startClient(List<String> command) throws IOException {
        assertThat(Path.of(command.get(0))).isExecutable();
        Path log = Files.createTempFile(directoryPath, "foreign-", ".txt");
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
    private static double refused(MinerCluster cluster, String name) throws IOException {
        return metrics(cluster, name)
                .lines()
                .filter(line -> line.startsWith(REFUSED))
                .mapToDouble(line -> Double.parseDouble(line.substring(REFUSED.length())))
                .sum();
    }

    private static String metrics(MinerCluster cluster, String name) throws IOException {
        return new String(cluster.api(name).readBytes("/metrics"), UTF_8);
    }
}
