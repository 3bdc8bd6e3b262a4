package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.tracker.Patience;
import org.kindling.tracker.foreign.Opentracker;

/** Peers find each other through opentracker, and continue when it is killed. */
@Tag("interop")
final class OpentrackerInteropIT {
    private static final int BLOCKS = 3;
    private static final List<String> FIRST = List.of("one", "two", "three");

    @TempDir
    private Path directory;

    @Test
    void networkStartsFromOpentrackerOverHttpAndSurvivesIt() throws Exception {
        assertStartsFrom(Opentracker::http);
    }

    @Test
    void networkStartsFromOpentrackerOverUdpAndSurvivesIt() throws Exception {
        assertStartsFrom(Opentracker::udp);
    }

    private void assertStartsFrom(Function<Opentracker, String> urlOf) throws Exception {
        try (MinerCluster cluster = new MinerCluster(directory);
                Opentracker tracker = Opentracker.begin(directory.resolve("ot"), cluster.swarm())) {
            String url = urlOf.apply(tracker);
            cluster.peerWith("one", "--tracker", url, "--mine");
            cluster.peerWith("two", "--tracker", url);
            cluster.invited("three", invitation(cluster, url));
            for (String name : FIRST) {
                Patience.until(
                        name + " was answered and has a link",
                        () -> trackerState(cluster, name).matches("answered [0-3] peers?") && links(cluster, name) > 0);
            }

            tracker.kill();

            assertThat(tracker.isAlive()).isFalse();
            long heightAtDeath = cluster.height("one");
            Transaction payment = cluster.payment(cluster.nextNonce("two"), 5);
            cluster.api("two").submit(payment);
            cluster.guest("four", "two");
            for (String name : List.of("one", "two", "three", "four")) {
                Patience.until(
                        name + " has " + BLOCKS + " blocks more, the payment in one of them",
                        () -> cluster.height(name) >= heightAtDeath + BLOCKS
                                && cluster.nextNonce(name) > payment.body().nonce());
            }
        }
    }

    /** Starts a peer that has only the tracker, and fetches even the network spec from the peers found there. */
    private static String invitation(MinerCluster cluster, String url) throws Exception {
        Capsule made = Capsule.parse(
                cluster.api("one").read("/v1/capsule").path("capsule").asText());
        return new Capsule(cluster.network(), List.of(url), List.of(), made.vouched()).text();
    }

    @Test
    void refusalOfOpentrackerIsReported() throws Exception {
        InfoHash another = InfoHash.of(new NetworkId(Hash.sha256(new byte[] {1})));
        try (MinerCluster cluster = new MinerCluster(directory);
                Opentracker tracker = Opentracker.begin(directory.resolve("ot"), another)) {
            cluster.peerWith("one", "--tracker", tracker.http());
            cluster.peerWith("two", "--tracker", tracker.udp());
            Patience.until(
                    "both were refused",
                    () -> trackerState(cluster, "one").startsWith("silent")
                            && trackerState(cluster, "two").startsWith("silent"));

            assertThat(trackerState(cluster, "one"))
                    .isEqualTo("silent: refused: Requested download is not authorized for use with this tracker.");
            assertThat(trackerState(cluster, "two")).startsWith("silent: refused: the answer is empty");
            assertThat(Kindling.run(directory, "doctor", "--data", "one").out())
                    .contains("no help comes from the tracker", "Requested download is not authorized");
        }
    }

    private static int links(MinerCluster cluster, String name) throws Exception {
        return cluster.api(name).read("/v1/status").path("links").asInt();
    }

    private static String trackerState(MinerCluster cluster, String name) throws Exception {
        for (JsonNode source : cluster.api(name).read("/v1/discovery").path("sources")) {
            if (source.path("kind").asText().equals("tracker")) {
                return source.path("state").asText();
            }
        }
        return "none";
    }
}
