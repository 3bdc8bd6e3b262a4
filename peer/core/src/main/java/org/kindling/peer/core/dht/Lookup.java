package org.kindling.peer.core.dht;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.DhtContact;
import org.kindling.protocol.bittorrent.DhtKey;
import org.kindling.protocol.bittorrent.DhtMessage;
import org.kindling.protocol.identity.Endpoint;

/**
 * An iterative search for the nodes closest to a key, and for the peers they know. It ends when the closest nodes that
 * answer have all been asked.
 */
final class Lookup {
    private static final int ASKED_AT_ONCE_MAX = 4;
    private static final int CANDIDATES_MAX = 64;
    private static final int PEERS_MAX = 200;

    private final DhtKey target;
    private final DhtMessage.Method method;
    private final List<Candidate> candidates = new ArrayList<>();
    /** Nodes whose ids are not known yet. */
    private final List<Endpoint> entryNodes = new ArrayList<>();

    private final Set<Endpoint> known = new LinkedHashSet<>();
    private final Set<Endpoint> peers = new LinkedHashSet<>();
    private int open;
    private int answers;

    private enum State {
        NEW,
        ASKED,
        ANSWERED
    }

    private static final class Candidate {
        private final DhtContact contact;
        private State state = State.NEW;
        private Bytes token = Bytes.EMPTY;

        Candidate(DhtContact contact) {
            this.contact = contact;
        }
    }

    /** A node that stores announces for the target, and its token. */
    record Store(Endpoint endpoint, Bytes token) {}

    /** @param method {@code FIND_NODE} or {@code GET_PEERS} */
    Lookup(DhtKey target, DhtMessage.Method method, List<DhtContact> start) {
        this.target = target;
        this.method = method;
        start.forEach(this::add);
    }

    DhtKey target() {
        return target;
    }

    DhtMessage.Method method() {
        return method;
    }

    void addEntryNode(Endpoint endpoint) {
        if (known.add(endpoint)) {
            entryNodes.add(endpoint);
        }
    }

    private void add(DhtContact contact) {
        if (known.add(contact.endpoint())) {
            candidates.add(new Candidate(contact));
            sort();
        }
    }

    private void sort() {
        candidates.sort((one, other) -> target.compareDistance(one.contact.id(), other.contact.id()));
        while (candidates.size() > CANDIDATES_MAX) {
            candidates.removeLast();
        }
    }

    /** The next node to ask, which then counts as asked. */
    Optional<Endpoint> next() {
        if (open >= ASKED_AT_ONCE_MAX) {
            return Optional.empty();
        }
        if (!entryNodes.isEmpty()) {
            open++;
            return Optional.of(entryNodes.remove(0));
        }
        Optional<Candidate> next =
                closest().stream().filter(node -> node.state == State.NEW).findFirst();
        next.ifPresent(node -> {
            node.state = State.ASKED;
            open++;
        });
        return next.map(node -> node.contact.endpoint());
    }

    private List<Candidate> closest() {
        return candidates.subList(0, Math.min(RoutingTable.BUCKET_SIZE, candidates.size()));
    }

    boolean isDone() {
        return open == 0 && entryNodes.isEmpty() && closest().stream().noneMatch(node -> node.state == State.NEW);
    }

    void answered(Endpoint from, DhtMessage.Reply reply) {
        open--;
        answers++;
        Candidate node = candidates.stream()
                .filter(each -> each.contact.endpoint().equals(from))
                .findFirst()
                .orElseGet(() -> {
                    Candidate entry = new Candidate(new DhtContact(reply.sender(), from));
                    candidates.add(entry);
                    sort();
                    return entry;
                });
        node.state = State.ANSWERED;
        node.token = reply.token();
        reply.nodes().forEach(this::add);
        reply.peers().stream().limit(PEERS_MAX - peers.size()).forEach(peers::add);
    }

    void failed(Endpoint endpoint) {
        open--;
        candidates.removeIf(node -> node.contact.endpoint().equals(endpoint));
    }

    /** Number of nodes that answered. */
    int answers() {
        return answers;
    }

    List<Endpoint> peers() {
        return List.copyOf(peers);
    }

    /** The closest nodes that gave a token. */
    List<Store> stores() {
        return closest().stream()
                .filter(node -> !node.token.isEmpty())
                .map(node -> new Store(node.contact.endpoint(), node.token))
                .toList();
    }
}
