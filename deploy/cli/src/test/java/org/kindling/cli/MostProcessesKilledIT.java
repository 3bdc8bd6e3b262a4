package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** Kills four of five peers and the tracker with {@code kill -9}. */
@Tag("long")
class MostProcessesKilledIT {
    private static final int PEERS = 15;
    private static final int SURVIVORS = 3;

    @TempDir
    private Path directory;

    @Test
    void remainingPeersStayOneNetworkAndAcceptANewPeer() throws Exception {
        try (TestNetwork network = Networks.mined(directory)) {
            Kindling tracker = network.spawnTracker();
            Map<String, TestPeer> peers = new LinkedHashMap<>();
            for (int number = 0; number < PEERS; number++) {
                peers.put("peer-" + number, network.peer("peer-" + number).spawnAsNew("--mine"));
            }
            for (String name : peers.keySet()) {
                Patience.until(name + " has links", () -> links(network, name).size() >= SURVIVORS);
            }
            List<String> survivors = new ArrayList<>(peers.keySet()).subList(PEERS - SURVIVORS, PEERS);
            List<TestPeer> doomed = new ArrayList<>(peers.values()).subList(0, PEERS - SURVIVORS);
            Set<String> survivorIds = new LinkedHashSet<>();
            for (String name : survivors) {
                survivorIds.add(network.peer(name).status().path("node").asText());
            }

            int neededBefore = trackerCallsNeeded(network, survivors.get(0));

            tracker.kill();
            for (TestPeer process : doomed) {
                process.kill();
            }

            for (String name : survivors) {
                Patience.until(
                        name + " is linked to exactly the other survivors",
                        () -> isLinkedToAllOf(links(network, name), survivorIds));
            }
            long height = network.peer(survivors.get(0)).height();
            Patience.until(
                    "blocks continue", () -> network.peer(survivors.get(0)).height() >= height + 2);
            network.peer("newcomer")
                    .spawn("--join %s", network.peer(survivors.get(1)).capsule());
            Patience.until(
                    "the newcomer has the chain", () -> network.peer("newcomer").height() >= height + 2);
            assertThat(trackerCallsNeeded(network, survivors.get(0))).isEqualTo(neededBefore);
        }
    }

    private static int trackerCallsNeeded(TestNetwork network, String name) throws Exception {
        return network.peer(name)
                .read("/v1/discovery")
                .path("trackerCallsNeeded")
                .asInt();
    }

    private static boolean isLinkedToAllOf(Set<String> links, Set<String> survivorIds) {
        return links.size() == survivorIds.size() - 1 && survivorIds.containsAll(links);
    }

    private static Set<String> links(TestNetwork network, String name) throws Exception {
        Set<String> nodes = new LinkedHashSet<>();
        for (JsonNode link : network.peer(name).read("/v1/peers").path("peers")) {
            nodes.add(link.path("node").asText());
        }
        return nodes;
    }
}
