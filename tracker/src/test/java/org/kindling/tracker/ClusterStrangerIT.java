package org.kindling.tracker;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.tracker.cluster.ClusterOptions;

/** Foreign hosts that reach the port on which two trackers communicate. */
@Tag("processes")
@Timeout(180)
final class ClusterStrangerIT {
    private static final int PEERS = 3;

    private final Vertx vertx = Vertx.vertx();
    private final ClusterFixture cluster = ClusterFixture.onFreePorts();
    private final List<HazelcastInstance> foreignMembers = new ArrayList<>();
    private Tracker first;
    private Tracker second;

    @BeforeEach
    void startTwoTrackersWithThreePeers() {
        first = cluster.start(vertx, 0);
        second = cluster.start(vertx, 1);
        for (int i = 0; i < PEERS; i++) {
            Caller peer = Caller.of(first.url(), i);
            peer.post(peer.announce(Occasion.STARTED));
        }
        Patience.until(
                "both trackers list the peers", () -> listed(second) == PEERS && metric(first, "cluster_members") == 2);
    }

    @AfterEach
    void stop() {
        foreignMembers.forEach(
                foreignMember -> foreignMember.getLifecycleService().terminate());
        FutureResult.now(vertx.close());
    }

    @Test
    void malformedInputOnTheClusterPortHasNoEffect() {
        Random random = new Random(1);
        List<byte[]> messages = new ArrayList<>(List.of(
                "GET /hazelcast/health/node-state HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(US_ASCII),
                "POST /hazelcast/rest/management/cluster/clusterShutdown HTTP/1.1\r\nContent-Length: 0\r\n\r\n"
                        .getBytes(US_ASCII),
                "stats\r\n".getBytes(US_ASCII)));
        for (int i = 0; i < 100; i++) {
            byte[] noise = new byte[1 + random.nextInt(4_000)];
            random.nextBytes(noise);
            byte[] greeting = new String[] {"HZC", "CP2", ""}[i % 3].getBytes(US_ASCII);
            System.arraycopy(greeting, 0, noise, 0, Math.min(greeting.length, noise.length));
            messages.add(noise);
        }

        messages.forEach(
                message -> assertThat(new String(exchange(message), US_ASCII)).doesNotContain("HTTP/1.1 200", "STAT"));

        assertUnaffected();
    }

    @Test
    void aMemberOfAnotherClusterCannotJoin() {
        HazelcastInstance foreignMember = foreignMember("another-cluster");

        assertThat(foreignMember.getCluster().getMembers()).hasSize(1);
        Patience.until(
                "the third tracker of the list is missed",
                () -> new String(Caller.of(first.url(), 0).get("/stats").body(), UTF_8)
                        .contains("Missing replicas of this tracker: 1."));
        assertUnaffected();
    }

    @Test
    void aTrackerWithAnotherSecretStaysAlone() {
        ClusterOptions guessed = cluster.options(2).with(Bytes.wrap("another cluster secret".getBytes(US_ASCII)));

        Tracker foreignMember =
                FutureResult.now(Tracker.start(vertx, TrackerOptions.standard().with(guessed)));
        Caller forged = Caller.of(foreignMember.url(), 50);
        forged.post(forged.announce(Occasion.STARTED));

        assertThat(metric(foreignMember, "cluster_members")).isEqualTo(1);
        assertThat(listed(foreignMember)).isEqualTo(1);
        assertUnaffected();
    }

    @Test
    void aTrackerWithoutTheSecretStaysAlone() {
        ClusterOptions open = cluster.options(2).with(Bytes.EMPTY);

        Tracker foreignMember =
                FutureResult.now(Tracker.start(vertx, TrackerOptions.standard().with(open)));

        assertThat(metric(foreignMember, "cluster_members")).isEqualTo(1);
        assertUnaffected();
    }

    /** The cluster name is sent in clear text. */
    @Test
    void aMemberWithTheClusterNameButWithoutTheSecretHasNoEffect() {
        HazelcastInstance attacker = foreignMember(clusterName());
        Patience.until("the attacker is a member", () -> metric(first, "cluster_members") == 3);

        attacker.getMap("signed").put("0123456789abcdef-0000000000000000", new byte[300]);
        attacker.getMap("signed").put("0123456789abcdef-0000000000000001", "words");
        attacker.getMap("bare").put("no key of theirs", new byte[300]);
        attacker.getMap("bare").put(7, 7);

        Patience.until(
                "both trackers have refused the entries",
                () -> metric(first, "cluster_refused") >= 1 && metric(second, "cluster_refused") >= 1);
        attacker.getTopic("notices").publish("words");
        attacker.getTopic("notices").publish(new byte[300]);
        Patience.until("a tracker has refused the notice", () -> metric(second, "cluster_refused") >= 2);
        assertThat(listed(first)).isEqualTo(PEERS);
        Caller newPeer = Caller.of(first.url(), 60);
        newPeer.post(newPeer.announce(Occasion.STARTED));
        Patience.until("the update reaches the other tracker", () -> listed(second) == PEERS + 1);
    }

    @Test
    void serialisedJavaObjectsAreNotDeserialised() {
        HazelcastInstance attacker = foreignMember(clusterName());
        Patience.until("the attacker is a member", () -> metric(first, "cluster_members") == 3);
        attacker.getMap("signed").put("fedcba9876543210-0000000000000000", new DeserialisationBomb());
        assertThat(attacker.getMap("signed").get("fedcba9876543210-0000000000000000"))
                .isInstanceOf(DeserialisationBomb.class);
        int before = DeserialisationBomb.explosions();
        assertThat(before).as("explodes when read without a filter").isPositive();

        attacker.getTopic("notices").publish(new DeserialisationBomb());
        Caller newPeer = Caller.of(first.url(), 61);
        newPeer.post(newPeer.announce(Occasion.STARTED));
        for (Member member : attacker.getCluster().getMembers()) {
            if (!member.localMember()) {
                assertThatThrownBy(() -> attacker.getExecutorService("work")
                                .submitToMember(new DeserialisationBomb(), member)
                                .get(30, TimeUnit.SECONDS))
                        .isInstanceOf(ExecutionException.class)
                        .hasStackTraceContaining("is not allowed");
            }
        }
        Patience.until("the update reaches the other tracker", () -> listed(second) == PEERS + 1);

        assertThat(DeserialisationBomb.explosions()).isEqualTo(before);
    }

    private void assertUnaffected() {
        Caller newPeer = Caller.of(first.url(), 70);
        newPeer.post(newPeer.announce(Occasion.STARTED));
        Patience.until("the update reaches the other tracker", () -> listed(second) == PEERS + 1);
        assertThat(metric(first, "cluster_members")).isEqualTo(2);
        assertThat(metric(second, "cluster_members")).isEqualTo(2);
        assertThat(listed(first)).isEqualTo(PEERS + 1);
    }

    private static int listed(Tracker tracker) {
        return FutureResult.now(tracker.stats()).peers();
    }

    /** The sum over all lines of a metric. */
    private static int metric(Tracker tracker, String name) {
        String metrics = new String(Caller.of(tracker.url(), 0).get("/metrics").body(), UTF_8);
        return metrics.lines()
                .filter(line -> line.startsWith("kindling_tracker_" + name))
                .mapToInt(line -> (int) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** Sends the bytes and returns what arrives until the connection is closed or silent for 200 ms. */
    private byte[] exchange(byte[] message) {
        Endpoint endpoint = cluster.places().get(0);
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try (Socket socket = new Socket(endpoint.host(), endpoint.port())) {
            socket.setSoTimeout(200);
            socket.getOutputStream().write(message);
            socket.shutdownOutput();
            socket.getInputStream().transferTo(received);
            return received.toByteArray();
        } catch (IOException closedOrSilent) {
            return received.toByteArray();
        }
    }

    private static String clusterName() {
        return Hazelcast.getAllHazelcastInstances()
                .iterator()
                .next()
                .getConfig()
                .getClusterName();
    }

    /** A member with the same addresses and Hazelcast settings, and with this cluster name. */
    private HazelcastInstance foreignMember(String clusterName) {
        Config config = new Config().setClusterName(clusterName);
        config.setProperty("hazelcast.partition.count", "31");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        config.setProperty("hazelcast.max.join.seconds", "5");
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().setPort(cluster.places().get(2).port()).setPortAutoIncrement(false);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true);
        cluster.places()
                .forEach(endpoint ->
                        config.getNetworkConfig().getJoin().getTcpIpConfig().addMember(endpoint.toString()));
        HazelcastInstance foreignMember = Hazelcast.newHazelcastInstance(config);
        foreignMembers.add(foreignMember);
        return foreignMember;
    }
}
