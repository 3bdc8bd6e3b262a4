package org.kindling.peer.lab.compare;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.core.dht.DhtNode;
import org.kindling.peer.lab.model.EventQueue;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.protocol.bittorrent.DhtKey;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.identity.Endpoint;

/**
 * Search by real {@link DhtNode}s, each of which announces the item of its peer. The server is their entry node.
 *
 * <p>A node seeks only one key. So a search is a second, read-only node on the peer's machine, which takes its first
 * contacts from the peer's own node. Datagrams within a machine are not counted.
 */
final class DhtSearch implements SearchNetwork {
    private static final NetworkConditions NETWORK = NetworkConditions.fair();
    private static final int PORT = 6_881;
    private static final Endpoint ENTRY = new Endpoint("10.0.0.1", PORT);
    private static final long MILLI_NANOS = 1_000_000;
    private static final long JOINING_MILLIS = 50_000;

    private final EventQueue queue = new EventQueue(Instant.EPOCH);
    private final Map<Endpoint, Node> running = new HashMap<>();
    private final SplittableRandom random;
    private int lastPort = PORT;
    private long messages;

    /** The peers join one after the other, within a minute. */
    DhtSearch(int peers, SplittableRandom random) {
        this.random = random;
        new Node(ENTRY, /* item= */ -1, null).start(List.of());
        for (int peer = 0; peer < peers; peer++) {
            new Node(endpoint(peer, PORT), SearchNetwork.itemOf(peer), null).start(List.of(ENTRY));
            pass(JOINING_MILLIS / peers);
        }
        pass(60_000 - JOINING_MILLIS);
    }

    private static Endpoint endpoint(int peer, int port) {
        return new Endpoint("10.1." + peer / 250 + "." + (1 + peer % 250), port);
    }

    private long millis() {
        return queue.nanos() / MILLI_NANOS;
    }

    private void pass(long millis) {
        queue.runTo(queue.nanos() + millis * MILLI_NANOS);
    }

    @Override
    public long idle(int minutes) {
        long before = messages;
        pass(minutes * 60_000L);
        return messages - before;
    }

    @Override
    public List<Outcome> search(List<Query> queries) {
        List<Outcome> outcomes = new ArrayList<>();
        for (Query query : queries) {
            new Node(endpoint(query.peer(), ++lastPort), query.item(), outcomes)
                    .start(List.of(endpoint(query.peer(), PORT)));
        }
        while (outcomes.size() < queries.size()) {
            pass(1_000);
        }
        return outcomes;
    }

    @Override
    public void killServer() {
        running.remove(ENTRY);
    }

    @Override
    public void kill(int peer) {
        running.remove(endpoint(peer, PORT));
    }

    private final class Node {
        private final Endpoint endpoint;
        private final DhtNode node;
        private long wakeMillis = Long.MAX_VALUE;
        private int sentAndReceived;

        /** @param outcomes gets that of a search; null for a lasting node */
        Node(Endpoint endpoint, int item, @Nullable List<Outcome> outcomes) {
            this.endpoint = endpoint;
            InfoHash key =
                    new InfoHash(DhtKey.random(new SplittableRandom(item)).bytes());
            DhtNode.SearchListener listener = (holders, answers) -> {
                if (outcomes != null) {
                    running.remove(endpoint);
                    outcomes.add(new Outcome(sentAndReceived, holders.stream().anyMatch(running::containsKey)));
                }
            };
            DhtNode.Settings settings = new DhtNode.Settings(key, outcomes == null ? PORT : 0, outcomes != null);
            this.node = new DhtNode(settings, random.split(), this::send, listener, millis());
        }

        void start(List<Endpoint> known) {
            node.setEntryNodes(known);
            running.put(endpoint, this);
            scheduleWake();
        }

        private void scheduleWake() {
            long next = Math.max(node.nextDeadlineMillis(), millis());
            if (next < wakeMillis) {
                wakeMillis = next;
                queue.at(next * MILLI_NANOS, () -> {
                    if (wakeMillis == next && running.containsKey(endpoint)) {
                        wakeMillis = Long.MAX_VALUE;
                        node.wake(millis());
                        scheduleWake();
                    }
                });
            }
        }

        private void send(Endpoint to, byte[] datagram) {
            int count = to.host().equals(endpoint.host()) ? 0 : 1;
            messages += count;
            sentAndReceived += count;
            boolean isLost = count > 0 && random.nextDouble() < NETWORK.loss();
            queue.after(random.nextLong(NETWORK.latencyMillisMin(), NETWORK.latencyMillisMax()) * MILLI_NANOS, () -> {
                Node target = running.get(to);
                if (target != null && !isLost) {
                    target.sentAndReceived += count;
                    target.node.received(endpoint, datagram, millis());
                    target.scheduleWake();
                }
            });
        }
    }
}
