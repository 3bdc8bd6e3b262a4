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

/** Peers that serve the tracker's API at their own port. */
@Tag("processes")
class PeerAsTrackerIT {
    @TempDir
    private Path directory;

    @Test
    void newPeerJoinsThroughAPeerThatServesAsTracker() throws Exception {
        try (TestNetwork network = Networks.mined(directory)) {
            network.startTracker();
            network.peer("miner").serve(network.entrance() + " --mine");
            TestPeer keeper = network.peer("keeper")
                    .serve("--network hamlet --tracker %s --serve-tracker active", network.tracker());
            Patience.until(
                    "the keeper has the chain", () -> network.peer("keeper").height() >= 1);
            network.killTracker();

            Patience.until("its invitation names it as a tracker", () -> namedAsTracker(network, keeper));
            long height = network.peer("miner").height();
            network.peer("newcomer").serve("--network hamlet --tracker %s", url(keeper));
            Patience.until(
                    "the newcomer follows the chain",
                    () -> network.peer("newcomer").height() > height);

            assertThat(source(network, "newcomer", "tracker").path("state").asText())
                    .startsWith("answered");
            Patience.until("it is linked to both", () -> links(network, "newcomer") == 2);
            assertThat(source(network, "keeper", "stand-in").path("state").asText())
                    .contains("serves as tracker");
        }
    }

    @Test
    void standbyPeerRefusesAnnouncesWhileATrackerRuns() throws Exception {
        try (TestNetwork network = Networks.mined(directory)) {
            network.startTracker();
            TestPeer bystander = network.peer("bystander").serve(network.entrance() + " --mine");
            network.peer("newcomer").serve("--network hamlet --tracker %s", url(bystander));

            Patience.until(
                    "the newcomer was refused",
                    () -> source(network, "newcomer", "tracker")
                            .path("state")
                            .asText()
                            .startsWith("silent"));

            assertThat(source(network, "bystander", "stand-in").path("state").asText())
                    .startsWith("standing by");
            assertThat(network.peer("bystander").read("/v1/peers").path("peers"))
                    .isEmpty();
        }
    }

    private static int links(TestNetwork network, String name) throws IOException {
        return network.peer(name).read("/v1/peers").path("peers").size();
    }

    private static boolean namedAsTracker(TestNetwork network, TestPeer keeper) throws Exception {
        String capsule = network.peer("keeper").capsule();
        return Capsule.parse(capsule).trackers().contains(url(keeper));
    }

    private static String url(TestPeer peer) throws Exception {
        return "http://" + peer.process().ready().path("endpoint").asText();
    }

    private static JsonNode source(TestNetwork network, String name, String kind) throws IOException {
        for (JsonNode source : network.peer(name).read("/v1/discovery").path("sources")) {
            if (source.path("kind").asText().equals(kind)) {
                return source;
            }
        }
        throw new AssertionError(name + " has no source " + kind);
    }
}
