package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.shell.seed.SeedOptions;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** The distributed hash table against another implementation: Debian's python3-libtorrent. */
@Tag("interop")
final class DhtInteropIT {
    private static final Path PYTHON = Path.of("/usr/bin/python3");
    /** Joins through one node and prints the ports of all peers that it finds in the swarm. */
    private static final String SEARCH = """
        import sys, threading
        import libtorrent
        port, known, swarm = sys.argv[1:]
        session = libtorrent.session({
            "listen_interfaces": "127.0.0.1:" + port,
            "enable_dht": True, "enable_lsd": False, "enable_upnp": False, "enable_natpmp": False,
            "dht_bootstrap_nodes": "127.0.0.1:" + known,
            "dht_restrict_routing_ips": False, "dht_restrict_search_ips": False, "dht_ignore_dark_internet": False,
            "dht_block_ratelimit": 1000, # all nodes have the same address here
            "alert_mask": libtorrent.alert.category_t.dht_operation_notification,
        })
        while True:
            session.dht_get_peers(libtorrent.sha1_hash(bytes.fromhex(swarm)))
            threading.Event().wait(1)
            for alert in session.pop_alerts():
                if isinstance(alert, libtorrent.dht_get_peers_reply_alert):
                    print("peers", *[found[1] for found in alert.peers()], flush=True)
        """;

    @TempDir
    Path directory;

    private PeerNode start(PeerNetworkFixture network, String name, Endpoint... known) throws Exception {
        return network.start(network.options(directory.resolve(name))
                .seeking(SeedOptions.of(Seed.DHT).withDhtNodes(List.of(known))));
    }

    @Test
    void libtorrentFindsPeersAndIntroducesAnotherOne() throws Exception {
        assertThat(PYTHON).as("apt-get install python3-libtorrent").isExecutable();
        Path said = directory.resolve("said");
        int port = FreePort.take();
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode first = start(network, "first");
            PeerNode second = start(network, "second", first.endpoint());
            until(second, view -> view.links().size() == 1);
            Process libtorrent = new ProcessBuilder(
                            PYTHON.toString(),
                            "-c",
                            SEARCH,
                            String.valueOf(port),
                            String.valueOf(first.endpoint().port()),
                            InfoHash.of(network.spec.id()).toString())
                    .redirectErrorStream(true)
                    .redirectOutput(said.toFile())
                    .start();
            try {
                Patience.until("libtorrent finds the first peer", () -> hasFound(libtorrent, said, first));
                Patience.until("libtorrent finds the second peer", () -> hasFound(libtorrent, said, second));

                PeerNode third = start(network, "third", new Endpoint("127.0.0.1", port));

                until(third, view -> view.links().size() == 2);
            } finally {
                libtorrent.destroyForcibly().onExit().join();
            }
        }
    }

    private static boolean hasFound(Process libtorrent, Path said, PeerNode peer) throws IOException {
        String output = Files.readString(said, StandardCharsets.UTF_8);
        assertThat(libtorrent.isAlive()).as(output).isTrue();
        return output.contains(" " + peer.endpoint().port());
    }
}
