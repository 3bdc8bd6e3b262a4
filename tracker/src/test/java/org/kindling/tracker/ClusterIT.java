package org.kindling.tracker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.Listing;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.cluster.ClusterOptions;

/** Three trackers that share one directory, over real sockets on this machine. */
@Tag("processes")
@Timeout(400)
final class ClusterIT {
    private static final int PEERS = 9;

    private final Vertx vertx = Vertx.vertx();
    private final ClusterFixture cluster = ClusterFixture.onFreePorts();

    @AfterEach
    void stop() {
        FutureResult.now(vertx.close());
    }

    @Test
    void trackersThatStartAtTheSameTimeFormOneClusterAndShowItInTheirMetrics() {
        List<Future<Tracker>> starting = IntStream.range(0, 3)
                .mapToObj(
                        number -> Tracker.start(vertx, TrackerOptions.standard().with(cluster.options(number))))
                .toList();
        List<Tracker> trackers = starting.stream().map(FutureResult::now).toList();

        Set<NodeId> peers = announce(trackers);

        for (Tracker tracker : trackers) {
            Patience.until("the metrics show three members and their batches", () -> {
                String metrics = metrics(tracker);
                return metrics.contains("kindling_tracker_cluster_members 3.0")
                        && metrics.lines().anyMatch(line -> line.matches("kindling_tracker_cluster_batches [1-9].*"))
                        && metrics.contains("kindling_tracker_cluster_refused_total{reason=\"unsealed\"} 0.0");
            });
            awaitPeers(tracker, peers);
        }
    }

    @Test
    void anAnnounceAndAStopAtOneTrackerReachAll() {
        List<Tracker> trackers = cluster.startAll(vertx);
        Set<NodeId> peers = announce(trackers);
        trackers.forEach(tracker -> awaitPeers(tracker, peers));
        Caller leaving = Caller.of(trackers.get(2).url(), 0);

        leaving.post(leaving.announce(Occasion.STOPPED));

        peers.remove(NodeId.of(leaving.key().publicKey()));
        trackers.forEach(tracker -> awaitPeers(tracker, peers));
    }

    @Test
    void aPeerCanSwitchToAnotherTrackerAndReceivesTheSamePeers() {
        List<Tracker> trackers = cluster.startAll(vertx);
        Set<NodeId> peers = announce(trackers);
        trackers.forEach(tracker -> awaitPeers(tracker, peers));
        Caller switching = Caller.of(trackers.get(1).url(), 0);

        terminateMember(0);
        FutureResult.now(trackers.get(0).close());
        AnnounceReply reply = Caller.reply(switching.post(switching.announce(Occasion.REGULAR)));

        peers.remove(NodeId.of(switching.key().publicKey()));
        assertThat(nodesIn(reply)).isEqualTo(peers);
        Caller newcomer = Caller.of(trackers.get(1).url(), PEERS);
        newcomer.post(newcomer.announce(Occasion.STARTED));
        peers.add(NodeId.of(switching.key().publicKey()));
        peers.add(NodeId.of(newcomer.key().publicKey()));
        awaitPeers(trackers.get(2), peers);
    }

    @Test
    void aRestartedTrackerReturnsAllPeersInItsFirstReply() {
        List<Tracker> trackers = cluster.startAll(vertx);
        Set<NodeId> peers = announce(trackers);
        trackers.forEach(tracker -> awaitPeers(tracker, peers));
        Patience.until(
                "each batch has a backup", () -> member(0).getPartitionService().isClusterSafe());

        terminateMember(0);
        FutureResult.now(trackers.get(0).close());
        Tracker again = cluster.start(vertx, 0);

        assertThat(returnedPeers(again)).isEqualTo(peers);
    }

    /** Batches are published once an hour here, so they cannot be what carries the offers. */
    @Test
    void offersReachAChannelAtAnotherTrackerAlsoAfterTheThirdHasDied() throws IOException {
        ClusterOptions.Pace rareBatches = new ClusterOptions.Pace(1, 60, 2, 3_600_000, 3_600_000);
        List<Tracker> trackers = IntStream.range(0, 3)
                .mapToObj(number ->
                        TrackerOptions.standard().with(cluster.options(number).with(rareBatches)))
                .map(options -> FutureResult.now(Tracker.start(vertx, options)))
                .toList();

        try (SignallingClient alice =
                        SignallingClient.at(trackers.get(1).port(), 1).registered();
                SignallingClient bob =
                        SignallingClient.at(trackers.get(2).port(), 2).registered();
                SignallingClient carol = SignallingClient.at(trackers.get(2).port(), 3)) {
            alice.send(alice.offerTo(bob, 1));
            assertThat(bob.next()).isEqualTo(alice.offerTo(bob, 1));
            assertThat(carol.open().register()).containsExactlyInAnyOrder(alice.node(), bob.node());

            terminateMember(0);
            FutureResult.now(trackers.get(0).close());
            Patience.until(
                    "the others have taken over",
                    () -> member(1).getCluster().getMembers().size() == 2
                            && member(1).getPartitionService().isClusterSafe());
            bob.send(bob.offerTo(alice, 2));

            assertThat(alice.next()).isEqualTo(bob.offerTo(alice, 2));
        }
    }

    @Test
    void offersCrossTheClusterAgainAfterASplit() throws IOException {
        Tracker first = cluster.start(vertx, 0);
        Tracker second = cluster.start(vertx, 1);
        CompletableFuture<Boolean> merged = new CompletableFuture<>();
        for (int number = 0; number < 2; number++) {
            member(number).getLifecycleService().addLifecycleListener(event -> {
                if (event.getState() == LifecycleState.MERGED) {
                    merged.complete(true);
                }
            });
        }

        giveUpOtherMembers(0);
        giveUpOtherMembers(1);
        Patience.until(
                "the two have met again",
                () -> merged.isDone()
                        && member(0).getCluster().getMembers().size() == 2
                        && member(0).getPartitionService().isClusterSafe());

        try (SignallingClient alice = SignallingClient.at(first.port(), 1).registered();
                SignallingClient bob = SignallingClient.at(second.port(), 2).registered()) {
            alice.send(alice.offerTo(bob, 1));
            bob.send(bob.offerTo(alice, 2));
            assertThat(bob.next()).isEqualTo(alice.offerTo(bob, 1));
            assertThat(alice.next()).isEqualTo(bob.offerTo(alice, 2));
        }
    }

    @Test
    void addressOnlyPeersAreReplicated() {
        List<Tracker> trackers = cluster.startAll(vertx);
        Caller alice = Caller.of(trackers.get(0).url(), 1);

        alice.get(swarmQuery(7001, "left=0"));
        Patience.until("all trackers return the seeder", () -> trackers.stream().allMatch(ClusterIT::returnsSeeder));
        alice.get(swarmQuery(7001, "left=0&event=stopped"));

        Patience.until("no tracker returns the seeder", () -> trackers.stream().noneMatch(ClusterIT::returnsSeeder));
    }

    /** A member takes the cluster time from the last message of the oldest member, which may have been delayed. */
    @Test
    void aDelayedClusterTimeDoesNotReorderAnnounceAndStop() {
        Tracker first = startWithRareHeartbeats(0);
        Tracker second = startWithRareHeartbeats(1);
        Caller alice = Caller.of(second.url(), 1);

        delayClusterTime(1, 0);
        alice.get(swarmQuery(7001, "left=0"));
        Patience.until("the other tracker returns the seeder", () -> returnsSeeder(first));
        delayClusterTime(1, 4_000);
        alice.get(swarmQuery(7001, "left=0&event=stopped"));

        Patience.until("no tracker returns the seeder", () -> !returnsSeeder(first) && !returnsSeeder(second));
    }

    @Test
    void aTrackerThatLostItsMemberKeepsAnsweringAndJoinsAgain() {
        List<Throwable> exceptions = new CopyOnWriteArrayList<>();
        vertx.exceptionHandler(exceptions::add);
        Tracker first = cluster.start(vertx, 0);
        cluster.start(vertx, 1);
        Patience.until(
                "both members have joined", () -> metrics(first).contains("kindling_tracker_cluster_members 2.0"));

        HazelcastInstance other = member(1);
        UUID lost = member(0).getCluster().getLocalMember().getUuid();
        terminateMember(0);

        Caller alice = Caller.of(first.url(), 1);
        for (int port = 8_000; port < 8_200; port++) {
            alice.get(swarmQuery(port, "left=0"));
        }
        assertThat(FutureResult.now(first.stats()).barePeers()).isEqualTo(200);
        Patience.until(
                "a new member has joined",
                () -> other.getCluster().getMembers().stream()
                                        .filter(one -> !one.getUuid().equals(lost))
                                        .count()
                                == 2
                        && metrics(first).contains("kindling_tracker_cluster_members 2.0"));
        FutureResult.now(first.close());
        assertThat(exceptions).isEmpty();
    }

    private static String metrics(Tracker tracker) {
        return new String(Caller.of(tracker.url(), 1).get("/metrics").body(), UTF_8);
    }

    /** Announces one third of the peers at each tracker. */
    private static Set<NodeId> announce(List<Tracker> trackers) {
        return IntStream.range(0, PEERS)
                .mapToObj(number -> {
                    Caller peer =
                            Caller.of(trackers.get(number % trackers.size()).url(), number);
                    assertThat(peer.post(peer.announce(Occasion.STARTED)).statusCode())
                            .isEqualTo(200);
                    return NodeId.of(peer.key().publicKey());
                })
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void awaitPeers(Tracker tracker, Set<NodeId> peers) {
        Patience.until(
                tracker.url() + " returns " + peers.size() + " peers",
                () -> returnedPeers(tracker).equals(peers));
    }

    /** Asks with a peer that has no endpoint, and removes it at once. */
    private static Set<NodeId> returnedPeers(Tracker tracker) {
        Caller observer = Caller.of(tracker.url(), 1_000).at();
        Set<NodeId> nodesIn = nodesIn(Caller.reply(observer.post(observer.announce(Occasion.STARTED))));
        observer.post(observer.announce(Occasion.STOPPED));
        return nodesIn;
    }

    private static Set<NodeId> nodesIn(AnnounceReply reply) {
        return reply.content().listings().stream()
                .map(Listing::record)
                .map(record -> record.nodeId())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean returnsSeeder(Tracker tracker) {
        Caller client = Caller.of(tracker.url(), 2);
        byte[] answer = client.get(swarmQuery(7002, "left=1&event=started")).body();
        client.get(swarmQuery(7002, "left=1&event=stopped"));
        return new String(answer, java.nio.charset.StandardCharsets.ISO_8859_1).contains("8:completei1e");
    }

    private static String swarmQuery(int port, String more) {
        return "/announce?info_hash=abcdefghijklmnopqrst&peer_id=-XX0000-abcdefghijkl&uploaded=0&downloaded=0&port="
                + port + "&" + more;
    }

    /** Heartbeats so rare that the test controls the cluster time. */
    private Tracker startWithRareHeartbeats(int number) {
        ClusterOptions.Pace rareHeartbeats = new ClusterOptions.Pace(60, 120, 60, 50, 500);
        TrackerOptions options =
                TrackerOptions.standard().with(cluster.options(number).with(rareHeartbeats));
        return FutureResult.now(Tracker.start(vertx, options));
    }

    private void delayClusterTime(int number, long millis) {
        HazelcastInstanceProxy member = (HazelcastInstanceProxy) member(number);
        member.getOriginal()
                .node
                .getClusterService()
                .getClusterClock()
                .setMasterTime(System.currentTimeMillis() - millis);
    }

    /** As after the time without heartbeats. */
    private void giveUpOtherMembers(int number) {
        ClusterServiceImpl service =
                ((HazelcastInstanceProxy) member(number)).getOriginal().node.getClusterService();
        service.getMembers().stream()
                .filter(other -> !other.localMember())
                .forEach(other -> service.suspectMember(other, "split by the test", true));
    }

    /** Ends the Hazelcast member without notice, as if its process had been killed. */
    private void terminateMember(int number) {
        member(number).getLifecycleService().terminate();
    }

    private HazelcastInstance member(int number) {
        return Hazelcast.getAllHazelcastInstances().stream()
                .filter(one -> one.getCluster().getLocalMember().getAddress().getPort()
                        == cluster.places().get(number).port())
                .findFirst()
                .orElseThrow();
    }
}
