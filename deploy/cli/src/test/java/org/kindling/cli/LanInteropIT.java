package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two machines on one local network, each with a peer that has no address of the other. */
@Tag("interop")
final class LanInteropIT {
    private static final List<String> NAMES = List.of("validator", "follower");
    private static final int PORT = 7000;
    private static final int BLOCKS = 3;

    @TempDir
    private Path directory;

    private final List<Kindling> running = new ArrayList<>();

    @AfterEach
    void stopPeers() {
        end();
    }

    private void end() {
        Collections.reverse(running);
        running.forEach(Kindling::close);
        running.clear();
    }

    @Test
    void peersFindEachOtherOnTheLocalNetwork() throws Exception {
        CommandOutput.by("network", "create", "village", "--slot=500ms", "--out=" + directory.resolve("village"))
                .ok();
        try (NetworkNamespaces namespaces = NetworkNamespaces.lan(2)) {
            try {
                startPeer(namespaces, 0, "--validator=village/validator-1.wallet");
                startPeer(namespaces, 1);

                for (int machine = 0; machine < 2; machine++) {
                    Curl.awaitOnlyLink(namespaces.on(machine), data(machine), namespaces.address(1 - machine));
                }
                assertThat(discoveryState(namespaces, 0) + discoveryState(namespaces, 1))
                        .contains("answered: 1 address");
                Curl.await(
                        namespaces.on(1),
                        data(1),
                        "/v1/head",
                        head -> head.path("height").asLong() >= BLOCKS);
            } finally {
                end();
            }
        }
    }

    /** Starts a peer without tracker and capsule in an empty data directory. */
    private void startPeer(NetworkNamespaces namespaces, int machine, String... more) throws Exception {
        List<String> line = new ArrayList<>(List.of(
                "peer",
                "--network",
                "village",
                "--data",
                NAMES.get(machine),
                "--lan",
                "--listen",
                namespaces.address(machine) + ":" + PORT,
                "--json"));
        line.addAll(List.of(more));
        Kindling peer = Kindling.start(namespaces.on(machine), directory, line.toArray(String[]::new));
        running.add(peer);
        peer.ready();
    }

    /** State of the source {@code local-network}, the only one that can find peers here. */
    private String discoveryState(NetworkNamespaces namespaces, int machine) throws Exception {
        StringBuilder states = new StringBuilder();
        for (JsonNode source : Curl.await(namespaces.on(machine), data(machine), "/v1/discovery", any -> true)
                .path("sources")) {
            assertThat(source.path("kind").asText()).isNotIn("tracker", "dns-seed");
            if (source.path("kind").asText().equals("local-network")) {
                states.append(source.path("state").asText()).append('\n');
            }
        }
        return states.toString();
    }

    private Path data(int machine) {
        return directory.resolve(NAMES.get(machine));
    }
}
