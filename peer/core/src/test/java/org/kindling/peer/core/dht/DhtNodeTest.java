package org.kindling.peer.core.dht;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.bittorrent.DhtCodec;
import org.kindling.protocol.bittorrent.DhtContact;
import org.kindling.protocol.bittorrent.DhtKey;
import org.kindling.protocol.bittorrent.DhtMessage;
import org.kindling.protocol.bittorrent.DhtMessage.Method;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.identity.Endpoint;

final class DhtNodeTest {
    private static final InfoHash SWARM =
            new InfoHash(Bytes.wrap("a-swarm-of-20-bytes!".getBytes(StandardCharsets.US_ASCII)));
    private static final long MINUTE = 60_000;
    private static final long DELAY_MILLIS = 20;

    /** Nodes that exchange datagrams in virtual time. */
    private static final class Net {
        private final SplittableRandom random = new SplittableRandom(5);
        private final Map<Endpoint, DhtNode> nodes = new LinkedHashMap<>();
        private final Map<Endpoint, List<Endpoint>> found = new LinkedHashMap<>();
        private final PriorityQueue<Task> tasks = new PriorityQueue<>();
        private final List<DhtMessage> outside = new ArrayList<>();
        private long now;
        private long count;

        private record Task(long at, long number, Runnable action) implements Comparable<Task> {
            @Override
            public int compareTo(Task other) {
                return at == other.at ? Long.compare(number, other.number) : Long.compare(at, other.at);
            }
        }

        static Endpoint address(int number) {
            return new Endpoint("192.0.2." + number, 7_000);
        }

        DhtNode add(int number, Endpoint... known) {
            Endpoint self = address(number);
            DhtNode node = new DhtNode(
                    new DhtNode.Settings(SWARM, self.port(), false),
                    random.split(),
                    (to, datagram) -> send(self, to, datagram),
                    (peers, answers) -> found.put(self, peers),
                    now);
            node.setEntryNodes(List.of(known));
            nodes.put(self, node);
            return node;
        }

        private void send(Endpoint from, Endpoint to, byte[] datagram) {
            tasks.add(new Task(now + DELAY_MILLIS, count++, () -> {
                DhtNode target = nodes.get(to);
                if (target != null) {
                    target.received(from, datagram, now);
                } else {
                    outside.add(decoded(datagram));
                }
            }));
        }

        private static DhtMessage decoded(byte[] datagram) {
            try {
                return DhtCodec.read(datagram);
            } catch (MalformedException e) {
                throw new AssertionError(e);
            }
        }

        void run(long millis) {
            long end = now + millis;
            while (now < end) {
                while (!tasks.isEmpty() && tasks.peek().at() <= now) {
                    tasks.remove().action().run();
                }
                nodes.values().stream()
                        .filter(node -> node.nextDeadlineMillis() <= now)
                        .forEach(node -> node.wake(now));
                long next = nodes.values().stream()
                        .mapToLong(DhtNode::nextDeadlineMillis)
                        .min()
                        .orElse(end);
                now = Math.min(
                        end,
                        Math.max(
                                now + 1,
                                Math.min(
                                        next,
                                        tasks.isEmpty() ? end : tasks.peek().at())));
            }
        }

        /** Asks a node as an outsider, and returns its last answer. */
        DhtMessage ask(int node, Endpoint from, DhtMessage query) {
            outside.clear();
            nodes.get(address(node)).received(from, DhtCodec.write(query), now);
            run(DELAY_MILLIS + 1);
            return outside.get(0);
        }
    }

    private static DhtMessage.Query query(Method method, int port, Bytes token) {
        DhtKey sender = DhtKey.random(new SplittableRandom(9));
        return new DhtMessage.Query(Bytes.of((byte) 1), sender, true, method, DhtKey.of(SWARM), port, token);
    }

    @Test
    void nodesThatKnowOneOtherFindEachOther() {
        Net net = new Net();
        net.add(1);
        for (int number = 2; number <= 60; number++) {
            net.add(number, Net.address(1));
        }
        net.run(MINUTE);

        DhtNode newcomer = net.add(100, Net.address(30));
        net.run(MINUTE);

        assertThat(net.found.get(Net.address(100))).hasSizeGreaterThan(20);
        assertThat(newcomer.nodes()).isGreaterThan(RoutingTable.BUCKET_SIZE);
    }

    @Test
    void theFirstNodeIsFoundOnceAnotherOneHasAskedIt() {
        Net net = new Net();
        net.add(1);
        net.run(MINUTE);
        DhtNode second = net.add(2, Net.address(1));
        net.run(MINUTE);

        second.search(net.now);
        net.run(1_000);

        assertThat(net.found.get(Net.address(2))).contains(Net.address(1));
        assertThat(net.found.get(Net.address(1))).contains(Net.address(2));
    }

    @Test
    void theRemainingNodesAreFoundAfterMostAreGone() {
        Net net = new Net();
        net.add(1);
        for (int number = 2; number <= 40; number++) {
            net.add(number, Net.address(1));
        }
        net.run(MINUTE);
        for (int number = 1; number <= 32; number++) {
            net.nodes.remove(Net.address(number));
        }
        net.run(10 * MINUTE);

        net.add(100, Net.address(40));
        net.run(MINUTE);

        assertThat(net.found.get(Net.address(100))).contains(Net.address(40), Net.address(33));
    }

    @Test
    void onlyTheOwnerOfAnAddressCanAnnounceIt() {
        Net net = new Net();
        net.add(1);
        Endpoint asker = new Endpoint("198.51.100.1", 4_000);
        Endpoint other = new Endpoint("198.51.100.2", 4_000);
        Bytes token = ((DhtMessage.Reply) net.ask(1, asker, query(Method.GET_PEERS, 0, Bytes.EMPTY))).token();

        DhtMessage stolen = net.ask(1, other, query(Method.ANNOUNCE_PEER, 5_000, token));
        DhtMessage accepted = net.ask(1, asker, query(Method.ANNOUNCE_PEER, 5_000, token));
        DhtMessage answer = net.ask(1, other, query(Method.GET_PEERS, 0, Bytes.EMPTY));

        assertThat(stolen).isInstanceOf(DhtMessage.Refusal.class);
        assertThat(accepted).isInstanceOf(DhtMessage.Reply.class);
        assertThat(((DhtMessage.Reply) answer).peers()).containsExactly(new Endpoint("198.51.100.1", 5_000));
    }

    @Test
    void anAnnounceExpires() {
        Net net = new Net();
        net.add(1);
        Endpoint asker = new Endpoint("198.51.100.1", 4_000);
        Bytes token = ((DhtMessage.Reply) net.ask(1, asker, query(Method.GET_PEERS, 0, Bytes.EMPTY))).token();
        net.ask(1, asker, query(Method.ANNOUNCE_PEER, 0, token));
        DhtMessage fresh = net.ask(1, asker, query(Method.GET_PEERS, 0, Bytes.EMPTY));

        net.run(31 * MINUTE);

        assertThat(((DhtMessage.Reply) fresh).peers()).containsExactly(asker);
        assertThat(((DhtMessage.Reply) net.ask(1, asker, query(Method.GET_PEERS, 0, Bytes.EMPTY))).peers())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "198.51.100.1, 127.0.0.1:7000, false",
        "198.51.100.1, 192.168.1.1:7000, false",
        "198.51.100.1, 169.254.0.9:7000, false",
        "198.51.100.1, 203.0.113.9:53, false",
        "198.51.100.1, 203.0.113.9:7000, true",
        "192.168.1.2, 127.0.0.1:7000, false",
        "192.168.1.2, 192.168.1.1:7000, true",
        "127.0.0.1, 127.0.0.2:7000, true"
    })
    void aNodeIsBelievedOnlyAboutAddressesThatItCanKnow(String host, String address, boolean isBelieved) {
        Endpoint entry = new Endpoint(host, 6_881);
        Endpoint named = Endpoint.parse(address);
        SplittableRandom random = new SplittableRandom(1);
        Map<Endpoint, DhtMessage> sent = new LinkedHashMap<>();
        List<Endpoint> found = new ArrayList<>();
        DhtNode node = new DhtNode(
                new DhtNode.Settings(SWARM, 0, true),
                random,
                (to, datagram) -> sent.put(to, Net.decoded(datagram)),
                (peers, answers) -> found.addAll(peers),
                0);
        node.setEntryNodes(List.of(entry));
        node.search(0);

        DhtMessage reply = new DhtMessage.Reply(
                sent.get(entry).transaction(),
                DhtKey.random(random),
                List.of(new DhtContact(DhtKey.random(random), named)),
                List.of(named),
                Bytes.EMPTY);
        node.received(entry, DhtCodec.write(reply), 1);
        node.wake(2_000);

        assertThat(sent.containsKey(named)).as("asked as a node").isEqualTo(isBelieved);
        assertThat(found.contains(named)).as("found as a peer").isEqualTo(isBelieved);
    }

    @Test
    void oneHostGetsFewAnswersAtOnce() {
        Net net = new Net();
        DhtNode node = net.add(1);
        Endpoint asker = new Endpoint("198.51.100.1", 4_000);
        byte[] ping = DhtCodec.write(query(Method.PING, 0, Bytes.EMPTY));
        for (int i = 0; i < 1_000; i++) {
            node.received(asker, ping, net.now);
        }
        net.run(DELAY_MILLIS + 1);

        assertThat(net.outside).hasSize(100);
    }
}
