package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.identity.Capsule;
import org.kindling.tracker.Patience;

/** Peers that serve the tracker's API at their own port, as processes. */
@Tag("processes")
class PeerAsTrackerIT {
    @TempDir
    private Path directory;

    @Test
    void newPeerJoinsThroughAPeerThatServesAsTracker() throws Exception {
        try (MinerCluster cluster = new MinerCluster(directory)) {
            Kindling tracker = cluster.beginTracker();
            cluster.peer("miner");
            Kindling keeper = cluster.peerWith("keeper", "--tracker", cluster.tracker(), "--serve-tracker", "active");
            Patience.until("the keeper has the chain", () -> cluster.height("keeper") >= 1);
            tracker.kill();

            Patience.until("its invitation names it as a tracker", () -> namedAsTracker(cluster, keeper));
            long height = cluster.height("miner");
            cluster.peerWith("newcomer", "--tracker", url(keeper));
            Patience.until("the newcomer follows the chain", () -> cluster.height("newcomer") > height);

            assertThat(source(cluster, "newcomer", "tracker").path("state").asText())
                    .startsWith("answered");
            Patience.until("it is linked to both", () -> links(cluster, "newcomer") == 2);
            assertThat(source(cluster, "keeper", "stand-in").path("state").asText())
                    .contains("serves as tracker");
        }
    }

    @Test
    void standbyPeerRefusesAnnouncesWhileATrackerRuns() throws Exception {
        try (MinerCluster cluster = new MinerCluster(directory)) {
            cluster.beginTracker();
            Kindling bystander = cluster.peer("bystander");
            cluster.peerWith("newcomer", "--tracker", url(bystander));

            Patience.until(
                    "the newcomer was refused",
                    () -> source(cluster, "newcomer", "tracker")
                            .path("state")
                            .asText()
                            .startsWith("silent"));

            assertThat(source(cluster, "bystander", "stand-in").path("state").asText())
                    .startsWith("standing by");
            assertThat(cluster.api("bystander").read("/v1/peers").path("peers")).isEmpty();
        }
    }

    private static int links(MinerCluster cluster, String name) throws IOException {
        return cluster.api(name).read("/v1/peers").path("peers").size();
    }

    private static boolean namedAsTracker(MinerCluster cluster, Kindling keeper) throws Exception {
        String capsule =
                cluster.api("keeper").read("/v1/capsule").path("capsule").asText();
        return Capsule.parse(capsule).trackers().contains(url(keeper));
    }

    private static String url(Kindling peer) throws Exception {
        return "http://" + peer.ready().path("endpoint").asText();
    }

    private static JsonNode source(MinerCluster cluster, String name, String kind) throws IOException {
        for (JsonNode source : cluster.api(name).read("/v1/discovery").path("sources")) {
            if (source.path("kind").asText().equals(kind)) {
                return source;
            }
        }
        throw new AssertionError(name + " has no source " + kind);
    }
}
