package org.kindling.peer.core.dht;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.bittorrent.DhtCodec;
import org.kindling.protocol.bittorrent.DhtContact;
import org.kindling.protocol.bittorrent.DhtKey;
import org.kindling.protocol.bittorrent.DhtMessage;
import org.kindling.protocol.bittorrent.DhtMessage.Method;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.identity.Endpoint;

/**
 * One node of the BitTorrent distributed hash table (BEP 5): answers queries of others, announces one peer in one
 * swarm, and finds the other peers of that swarm.
 *
 * <p>Peers that it finds are unverified, as those of BitTorrent trackers. Its id is random and changes with every
 * start. Not thread-safe.
 */
public final class DhtNode {
    private static final long ANSWER_MILLIS = 1_500;
    /** Announces expire after half an hour, but the nodes that store them may stop before. */
    private static final long ANNOUNCE_MILLIS = 5 * 60_000L;

    private static final long RETRY_MILLIS = 10_000;
    /** One node at a time is checked, the one that has been silent for longest. */
    private static final long CHECK_MILLIS = 5_000;

    private static final long SILENT_MILLIS = 60_000;
    private static final int PEERS_IN_REPLY_MAX = 32;
    private static final int QUERIES_OPEN_MAX = 256;
    private static final int TRANSACTION_BYTES = 4;

    private static final int HOSTS_MAX = 1_000;
    private static final double QUERIES_A_SECOND_OF_HOST = 10;
    private static final double QUERIES_AT_ONCE_OF_HOST = 100;
    private static final double QUERIES_A_SECOND = 500;
    private static final double QUERIES_AT_ONCE = 2_000;

    private final Settings settings;
    private final RandomGenerator random;
    private final Datagrams datagrams;
    private final SearchListener listener;
    private final DhtKey id;
    private final DhtKey swarm;
    private final RoutingTable table;
    private final StoredPeers storedPeers = new StoredPeers();
    private final AnnounceTokens tokens;
    private final Map<Bytes, OpenQuery> openQueries = new LinkedHashMap<>();
    private final List<Lookup> lookups = new ArrayList<>();
    private final Map<String, TokenBucket> queriesOfHosts = new BoundedMap<>(HOSTS_MAX);
    private final TokenBucket queriesOfAll;
    private List<Endpoint> entryNodes = List.of();
    private long nextSearchMillis;
    private long nextCheckMillis;

    /** A query that waits for its answer; without a lookup it only checks whether the node answers. */
    private record OpenQuery(
            Endpoint to, long sentMillis, @Nullable Lookup lookup) {}

    /** Sends datagrams. */
    @FunctionalInterface
    public interface Datagrams {
        void send(Endpoint to, byte[] datagram);
    }

    /** Receives the result of each search for peers. */
    @FunctionalInterface
    public interface SearchListener {
        /**
         * @param peers of the swarm, those announced to this node included
         * @param nodes how many other nodes answered
         */
        void found(List<Endpoint> peers, int nodes);
    }

    /**
     * @param port TCP port to announce; 0 to announce none
     * @param isReadOnly whether this node only asks, because others cannot reach it (BEP 43)
     */
    public record Settings(InfoHash swarm, int port, boolean isReadOnly) {}

    public DhtNode(
            Settings settings, RandomGenerator random, Datagrams datagrams, SearchListener listener, long nowMillis) {
        this.settings = settings;
        this.random = random;
        this.datagrams = datagrams;
        this.listener = listener;
        this.id = DhtKey.random(random);
        this.swarm = DhtKey.of(settings.swarm());
        this.table = new RoutingTable(id);
        this.tokens = new AnnounceTokens(random, nowMillis);
        this.queriesOfAll = new TokenBucket(QUERIES_A_SECOND, QUERIES_AT_ONCE, nowMillis);
        this.nextSearchMillis = nowMillis;
        this.nextCheckMillis = nowMillis + CHECK_MILLIS;
    }

    /** Sets the nodes to ask while the routing table has few. */
    public void setEntryNodes(List<Endpoint> nodes) {
        entryNodes = List.copyOf(nodes);
    }

    /** Number of nodes in the routing table. */
    public int nodes() {
        return table.size();
    }

    /** When {@link #wake} must be called next, at the latest. */
    public long nextDeadlineMillis() {
        long next = Math.min(nextSearchMillis, nextCheckMillis);
        return openQueries.values().stream()
                .mapToLong(query -> query.sentMillis() + ANSWER_MILLIS)
                .reduce(next, Math::min);
    }

    public void wake(long nowMillis) {
        expireQueries(nowMillis);
        if (nextSearchMillis <= nowMillis) {
            search(nowMillis);
        }
        if (nextCheckMillis <= nowMillis) {
            nextCheckMillis = nowMillis + CHECK_MILLIS;
            table.oldest(nowMillis - SILENT_MILLIS)
                    .ifPresent(silent -> ask(silent.endpoint(), Method.PING, id, null, nowMillis));
        }
        continueLookups(nowMillis);
    }

    private void expireQueries(long nowMillis) {
        Iterator<OpenQuery> oldestFirst = openQueries.values().iterator();
        while (oldestFirst.hasNext()) {
            OpenQuery query = oldestFirst.next();
            if (nowMillis - query.sentMillis() < ANSWER_MILLIS) {
                return;
            }
            oldestFirst.remove();
            failed(query);
        }
    }

    private void failed(OpenQuery query) {
        table.failed(query.to());
        if (query.lookup() != null) {
            query.lookup().failed(query.to());
        }
    }

    // ------------------------------------------------------------------ search

    /** Searches for the peers of the swarm and announces this one, unless a search is under way. */
    public void search(long nowMillis) {
        nextSearchMillis = nowMillis + ANNOUNCE_MILLIS;
        if (lookups.stream().noneMatch(lookup -> lookup.method() == Method.GET_PEERS)) {
            begin(swarm, Method.GET_PEERS);
            continueLookups(nowMillis);
        }
    }

    private void begin(DhtKey target, Method method) {
        Lookup lookup = new Lookup(target, method, table.closest(target));
        if (table.size() < RoutingTable.BUCKET_SIZE) {
            entryNodes.forEach(lookup::addEntryNode);
        }
        lookups.add(lookup);
    }

    private void continueLookups(long nowMillis) {
        for (Lookup lookup : List.copyOf(lookups)) {
            Optional<Endpoint> next = lookup.next();
            while (next.isPresent()) {
                ask(next.get(), lookup.method(), lookup.target(), lookup, nowMillis);
                next = lookup.next();
            }
            if (lookup.isDone()) {
                lookups.remove(lookup);
                finish(lookup, nowMillis);
            }
        }
    }

    /**
     * After a search for peers, looks for the own id, so that this node and its neighbours get to know each other; then
     * for a random key, so that the table has distant nodes, too.
     */
    private void finish(Lookup lookup, long nowMillis) {
        if (lookup.method() == Method.GET_PEERS) {
            if (settings.port() > 0) {
                lookup.stores().forEach(store -> announce(store, nowMillis));
            }
            if (lookup.answers() == 0) {
                nextSearchMillis = nowMillis + RETRY_MILLIS;
            } else {
                begin(id, Method.FIND_NODE);
            }
            Set<Endpoint> peers = new LinkedHashSet<>(lookup.peers());
            peers.addAll(storedPeers.some(swarm, PEERS_IN_REPLY_MAX, random, nowMillis));
            listener.found(List.copyOf(peers), lookup.answers());
        } else if (lookup.target().equals(id) && lookup.answers() > 0) {
            begin(id.near(0, random), Method.FIND_NODE);
        }
    }

    private void announce(Lookup.Store store, long nowMillis) {
        send(store.endpoint(), Method.ANNOUNCE_PEER, swarm, store.token(), null, nowMillis);
    }

    private void ask(Endpoint to, Method method, DhtKey target, @Nullable Lookup lookup, long nowMillis) {
        send(to, method, target, Bytes.EMPTY, lookup, nowMillis);
    }

    private void send(Endpoint to, Method method, DhtKey target, Bytes token, @Nullable Lookup lookup, long nowMillis) {
        byte[] transaction = new byte[TRANSACTION_BYTES];
        random.nextBytes(transaction);
        OpenQuery query = new OpenQuery(to, nowMillis, lookup);
        if (openQueries.size() >= QUERIES_OPEN_MAX || openQueries.putIfAbsent(Bytes.wrap(transaction), query) != null) {
            failed(query);
            return;
        }
        datagrams.send(
                to,
                DhtCodec.write(new DhtMessage.Query(
                        Bytes.wrap(transaction), id, settings.isReadOnly(), method, target, settings.port(), token)));
    }

    // ------------------------------------------------------------------ received datagrams

    /** Handles a datagram from any sender; a malformed one is ignored. */
    public void received(Endpoint from, byte[] datagram, long nowMillis) {
        DhtMessage message;
        try {
            message = DhtCodec.read(datagram);
        } catch (MalformedException ignored) {
            return;
        }
        if (message instanceof DhtMessage.Query query) {
            if (!settings.isReadOnly() && isWithinRate(from, nowMillis)) {
                answer(query, from, nowMillis);
            }
            return;
        }
        OpenQuery query = openQueries.get(message.transaction());
        if (query == null || !query.to().equals(from)) {
            return;
        }
        openQueries.remove(message.transaction());
        if (message instanceof DhtMessage.Reply reply) {
            boolean isFirst = table.size() == 0;
            table.answered(new DhtContact(reply.sender(), from), nowMillis);
            if (query.lookup() != null) {
                query.lookup().answered(from, credible(reply, from));
            } else if (isFirst) {
                search(nowMillis); // the peer could not be announced to anybody before
            }
        } else if (query.lookup() != null) {
            query.lookup().failed(from);
        }
        continueLookups(nowMillis);
    }

    /**
     * The reply without the addresses that a host at this endpoint cannot know, and without system services.
     *
     * <p>Rationale: otherwise any node in the internet could direct this one at hosts behind its router, and this one
     * would tell the internet about them.
     */
    private static DhtMessage.Reply credible(DhtMessage.Reply reply, Endpoint host) {
        return new DhtMessage.Reply(
                reply.transaction(),
                reply.sender(),
                reply.nodes().stream()
                        .filter(node -> canName(host, node.endpoint()))
                        .toList(),
                reply.peers().stream().filter(peer -> canName(host, peer)).toList(),
                reply.token());
    }

    private static boolean canName(Endpoint host, Endpoint named) {
        return named.ip()
                .filter(address -> address.isOpenToHearsay(named.port()))
                .flatMap(address -> host.ip().map(source -> source.canKnow(address)))
                .orElse(false);
    }

    private boolean isWithinRate(Endpoint from, long nowMillis) {
        return queriesOfHosts
                        .computeIfAbsent(
                                from.host(),
                                host -> new TokenBucket(QUERIES_A_SECOND_OF_HOST, QUERIES_AT_ONCE_OF_HOST, nowMillis))
                        .take(1, nowMillis)
                && queriesOfAll.take(1, nowMillis);
    }

    private void answer(DhtMessage.Query query, Endpoint from, long nowMillis) {
        List<DhtContact> nodes = List.of();
        List<Endpoint> peers = List.of();
        Bytes token = Bytes.EMPTY;
        switch (query.method()) {
            case FIND_NODE -> nodes = table.closest(query.target());
            case GET_PEERS -> {
                nodes = table.closest(query.target());
                peers = storedPeers.some(query.target(), PEERS_IN_REPLY_MAX, random, nowMillis);
                token = tokens.of(from.host(), nowMillis);
            }
            case ANNOUNCE_PEER -> {
                if (!tokens.isValid(query.token(), from.host(), nowMillis)) {
                    refuse(query, from, DhtMessage.Refusal.PROTOCOL_ERROR, "invalid token");
                    return;
                }
                int port = query.port() == 0 ? from.port() : query.port();
                Endpoint announced = new Endpoint(from.host(), port);
                if (canName(from, announced)) {
                    storedPeers.add(query.target(), announced, nowMillis);
                }
            }
            case UNKNOWN -> {
                refuse(query, from, DhtMessage.Refusal.UNKNOWN_METHOD, "unknown method");
                return;
            }
            case PING -> {}
        }
        DhtMessage.Reply reply = new DhtMessage.Reply(query.transaction(), id, nodes, peers, token);
        datagrams.send(from, DhtCodec.write(credible(reply, from)));
        boolean isAsked =
                openQueries.values().stream().anyMatch(open -> open.to().equals(from));
        if (!query.isReadOnly() && !isAsked && table.hasRoomFor(query.sender())) {
            ask(from, Method.PING, id, null, nowMillis);
        }
    }

    private void refuse(DhtMessage.Query query, Endpoint from, int code, String text) {
        datagrams.send(from, DhtCodec.write(new DhtMessage.Refusal(query.transaction(), code, text)));
    }
}
