package org.kindling.peer.core.traversal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.traversal.Offer;

/**
 * The three steps before a punch ({@link Offer.Step}), as initiator and as responder.
 *
 * <p>Of two peers that send their first step to each other at once, the one with the lower node id stays the initiator.
 */
final class OfferExchange {
    /** Time limit for the next step. */
    private static final long STEP_MILLIS = 4_000;

    private final NetworkId network;
    private final KeyPair key;
    private final NodeId self;
    private final RandomGenerator random;
    private final PortTranslation translation;
    private final Punches punches;
    private final OfferGuard guard;
    private final SignatureRule signatures = SignatureRule.best();
    private final Map<NodeId, Pending> pending = new LinkedHashMap<>();

    /**
     * @param sent the latest step of this peer
     * @param remote the endpoint of the other peer, from the second step on
     * @param dueMillis when to dial after the last step; after the others, when to give up
     */
    private record Pending(Offer.Content sent, LinkOrigin origin, Optional<Endpoint> remote, long dueMillis) {}

    OfferExchange(PeerSetup setup, PortTranslation translation, Punches punches, OfferGuard guard) {
        this.guard = guard;
        this.network = setup.spec().announcedId();
        this.key = setup.key();
        this.self = NodeId.of(key.publicKey());
        this.random = setup.random();
        this.translation = translation;
        this.punches = punches;
    }

    void start(NodeId node, Introducer introducer, long nowMillis, Outbox out) {
        Offer.Content sent = send(Offer.Step.CONNECT, node, 0, introducer, out);
        pending.put(node, new Pending(sent, introducer.origin(), Optional.empty(), nowMillis + STEP_MILLIS));
    }

    private Offer.Content send(Offer.Step step, NodeId to, long echo, Introducer introducer, Outbox out) {
        Offer.Content content = new Offer.Content(
                step, key.publicKey(), to, guard.nonce(random.nextLong(), to), echo, translation.offered(introducer));
        introducer.send(content.sign(network, key), out);
        return content;
    }

    /** @return whether it was a true offer that came at the right time */
    boolean received(Offer offer, Introducer introducer, long nowMillis, Outbox out) {
        Offer.Content content = offer.content();
        NodeId node = offer.from();
        Optional<Pending> earlier = Optional.ofNullable(pending.get(node));
        if (!isUsable(offer, introducer)
                || !isInTurn(node, content, earlier)
                || !offer.isTrulySigned(network, signatures)) {
            return false;
        }
        Optional<Endpoint> remote = Optional.of(content.endpoint());
        switch (content.step()) {
            case CONNECT -> {
                Offer.Content sent = send(Offer.Step.ANSWER, node, content.nonce(), introducer, out);
                pending.put(node, new Pending(sent, introducer.origin(), remote, nowMillis + STEP_MILLIS));
            }
            case ANSWER -> {
                long roundTripMillis = nowMillis - (earlier.orElseThrow().dueMillis() - STEP_MILLIS);
                Offer.Content sent = send(Offer.Step.SYNC, node, content.nonce(), introducer, out);
                pending.put(node, new Pending(sent, introducer.origin(), remote, nowMillis + roundTripMillis / 2));
            }
            case SYNC -> {
                pending.remove(node);
                punch(node, earlier.orElseThrow(), nowMillis, out);
            }
        }
        return true;
    }

    private boolean isUsable(Offer offer, Introducer introducer) {
        IpAddress address = offer.address();
        return offer.content().to().equals(self)
                && !offer.from().equals(self)
                && !guard.shuns(offer.content().key())
                && (introducer instanceof Introducer.ByNeighbour
                        || offer.content().step() != Offer.Step.CONNECT
                        || guard.admits(offer))
                && introducer.mayName(address)
                && address.isOpenToHearsay(offer.content().endpoint().port())
                && address.isIpv4() == introducer.seenAddress().isIpv4();
    }

    private boolean isInTurn(NodeId node, Offer.Content content, Optional<Pending> earlier) {
        Optional<Offer.Step> own = earlier.map(known -> known.sent().step());
        boolean isEcho =
                earlier.filter(known -> known.sent().nonce() == content.echo()).isPresent();
        return switch (content.step()) {
            case CONNECT ->
                !punches.isRunning(node)
                        && own.map(step -> step == Offer.Step.ANSWER
                                        || (step == Offer.Step.CONNECT && node.compareTo(self) < 0))
                                .orElse(pending.size() < Punches.AT_ONCE_MAX);
            case ANSWER -> isEcho && own.equals(Optional.of(Offer.Step.CONNECT));
            case SYNC -> isEcho && own.equals(Optional.of(Offer.Step.ANSWER));
        };
    }

    private void punch(NodeId node, Pending agreed, long nowMillis, Outbox out) {
        Endpoint remote = agreed.remote().orElseThrow();
        boolean isSameRouter = remote.host().equals(agreed.sent().endpoint().host());
        Reachability.Cause failure = isSameRouter ? Reachability.Cause.SAME_ROUTER : Reachability.Cause.BLOCKED;
        boolean isClient = agreed.sent().step() == Offer.Step.SYNC;
        punches.start(node, remote, isClient, agreed.origin(), Optional.of(failure), nowMillis, out);
    }

    void wake(long nowMillis, Outbox out) {
        for (NodeId node : List.copyOf(pending.keySet())) {
            Pending due = Objects.requireNonNull(pending.get(node));
            if (nowMillis < due.dueMillis()) {
                continue;
            }
            pending.remove(node);
            if (due.sent().step() == Offer.Step.SYNC) {
                punch(node, due, nowMillis, out);
            } else {
                punches.failed(node, Optional.empty(), Reachability.Cause.NO_ANSWER, nowMillis);
            }
        }
    }

    /** A link to this node stands, however it came about. */
    void cancel(NodeId node) {
        pending.remove(node);
    }

    boolean isPending(NodeId node) {
        return pending.containsKey(node);
    }

    /** The number of exchanges that this peer has started. */
    int started() {
        return (int) pending.values().stream()
                .filter(known -> known.sent().step() != Offer.Step.ANSWER)
                .count();
    }

    long nextDeadlineMillis() {
        return pending.values().stream().mapToLong(Pending::dueMillis).min().orElse(Long.MAX_VALUE);
    }
}
