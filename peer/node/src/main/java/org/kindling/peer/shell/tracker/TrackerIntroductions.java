package org.kindling.peer.shell.tracker;

import io.vertx.core.Context;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.nat.SignalChannel;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.net.NameResolver;
import org.kindling.peer.shell.net.PeerPort;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.membership.RenewedSecret;
import org.kindling.protocol.traversal.Offer;
import org.kindling.protocol.traversal.Signal;

/**
 * Agrees on hole punches through trackers for a machine that has no core yet, because it lacks the network spec. It
 * only initiates, and answers no offers. Runs on the event loop of its listening port.
 */
public final class TrackerIntroductions {
    private static final int TRACKERS_MAX = 3;
    private static final int NODES_MAX = 64;
    private static final int OFFERS_PER_NODE = 3;
    private static final int OFFERS_PER_ROUND = 2;
    private static final long ROUND_MILLIS = 500;
    /** Longer than a punch, during which a peer answers no further offer of the same node. */
    private static final long AGAIN_MILLIS = 7_000;

    private static final long REGISTRATION_MILLIS = 10_000;

    private final Context context;
    private final NetworkId network;
    private final KeyPair key;
    private final Optional<RenewedSecret> renewed;
    private final Listener listener;
    private final SignallingClient client;
    private final SecureRandom random = new SecureRandom();
    /** The open channels, each with the endpoint that its tracker sees, once that is known. */
    private final Map<SignalChannel, Way> ways = new LinkedHashMap<>();

    private final Map<NodeId, Target> targets = new LinkedHashMap<>();
    private final long startedMillis = nowMillis();
    private final int port;
    private boolean isClosed;

    /** Receives the results. */
    public interface Listener {
        /** The node connects from this endpoint now, as the TLS server. */
        void punch(NodeId node, Endpoint endpoint);

        /** A node has the same public address as this machine. */
        void sharesRouter();

        /** The proxy of this tracker drops WebSockets. */
        void upgradeLost(String tracker);

        /** Every node has had its offers, or no tracker passes any on. Called once. */
        void exhausted();
    }

    private static final class Way {
        private @Nullable Endpoint seen;
        private boolean isRegistered;
    }

    private static final class Target {
        /** The first channel whose tracker has named it as present. */
        private @Nullable SignalChannel presentAt;

        private int offers;
        private long offeredMillis;
        /** The offer that awaits its answer. */
        private Offer.@Nullable Content sent;

        boolean isWaiting(long nowMillis) {
            return offers > 0 && nowMillis - offeredMillis < AGAIN_MILLIS;
        }
    }

    /**
     * The machine that sends the offers.
     *
     * @param from a shared port
     * @param network the id that trackers show
     * @param renewed the secret that the offers must prove
     */
    public record Origin(
            Context context, PeerPort from, NetworkId network, KeyPair key, Optional<RenewedSecret> renewed) {}

    public TrackerIntroductions(Origin origin, NameResolver names, Listener listener) {
        this.context = origin.context();
        this.network = origin.network();
        this.key = origin.key();
        this.renewed = origin.renewed();
        this.port = origin.from().address().getPort();
        this.listener = listener;
        this.client = new SignallingClient(context, origin.from(), names, this::handle);
    }

    /** Those of these URLs that can introduce peers behind NAT: Kindling trackers on other machines. */
    public static List<String> introducers(List<String> trackers) {
        return trackers.stream()
                .filter(tracker -> TrackerUrl.swarm(tracker).isEmpty() && !TrackerUrl.isOnThisMachine(tracker))
                .limit(TRACKERS_MAX)
                .toList();
    }

    /** Registers at these trackers, and sends offers to the nodes that are present there. */
    public void start(List<String> trackers) {
        for (String tracker : trackers) {
            for (boolean isIpv6 : new boolean[] {true, false}) {
                SignalChannel channel = new SignalChannel(tracker, isIpv6);
                ways.put(channel, new Way());
                client.open(channel);
            }
        }
        nextRound();
    }

    /** Sends offers also to these nodes, which may have their channel at another replica of a tracker. */
    public void add(Collection<NodeId> nodes) {
        nodes.stream()
                .limit(Math.max(0, NODES_MAX - targets.size()))
                .forEach(node -> targets.putIfAbsent(node, new Target()));
    }

    /** Sends no further offer to a node that was reached. */
    public void reached(NodeId node) {
        Target target = targets.get(node);
        if (target != null) {
            target.offers = OFFERS_PER_NODE;
            target.offeredMillis = nowMillis() - AGAIN_MILLIS;
        }
    }

    private void nextRound() {
        context.owner().setTimer(ROUND_MILLIS, due -> context.runOnContext(here -> round()));
    }

    private void round() {
        if (isClosed) {
            return;
        }
        long now = nowMillis();
        List<SignalChannel> registered = ways.entrySet().stream()
                .filter(way -> way.getValue().isRegistered)
                .map(Map.Entry::getKey)
                .toList();
        boolean isRegistering = registered.size() < ways.size() && now - startedMillis < REGISTRATION_MILLIS;
        boolean hasWork = !registered.isEmpty()
                && targets.values().stream().anyMatch(one -> one.offers < OFFERS_PER_NODE || one.isWaiting(now));
        if (hasWork) {
            targets.entrySet().stream()
                    .filter(one -> one.getValue().offers < OFFERS_PER_NODE
                            && !one.getValue().isWaiting(now))
                    .sorted(Comparator.comparingInt(
                            one -> 2 * one.getValue().offers + (one.getValue().presentAt == null ? 1 : 0)))
                    .limit(OFFERS_PER_ROUND)
                    .forEach(one -> offer(one.getKey(), one.getValue(), registered));
        }
        if (hasWork || isRegistering) {
            nextRound();
        } else {
            close();
            listener.exhausted();
        }
    }

    /** The offers to one node take turns among the channels. */
    private void offer(NodeId node, Target target, List<SignalChannel> registered) {
        int first = target.presentAt == null ? 0 : Math.max(0, registered.indexOf(target.presentAt));
        SignalChannel channel = registered.get((first + target.offers) % registered.size());
        target.offers++;
        target.offeredMillis = nowMillis();
        target.sent = send(channel, Offer.Step.CONNECT, node, 0);
    }

    private Offer.Content send(SignalChannel channel, Offer.Step step, NodeId to, long echo) {
        Endpoint seen = Objects.requireNonNull(Objects.requireNonNull(ways.get(channel)).seen);
        long drawn = random.nextLong();
        long nonce = renewed.map(secret -> secret.offerNonce(drawn, key.publicKey(), to))
                .orElse(drawn);
        Offer.Content content = new Offer.Content(step, key.publicKey(), to, nonce, echo, seen);
        client.send(channel, new Signal.Introduce(content.sign(network, key)));
        return content;
    }

    private void handle(Event event) {
        if (event instanceof Event.SignallingClosed closed) {
            ways.remove(closed.channel());
            if (closed.isUpgradeLost()) {
                listener.upgradeLost(closed.channel().tracker());
            }
        } else if (event instanceof Event.SignalReceived received) {
            received(received.channel(), Objects.requireNonNull(ways.get(received.channel())), received.signal());
        }
    }

    private void received(SignalChannel channel, Way way, Signal signal) {
        if (signal instanceof Signal.Challenge challenge && way.seen == null) {
            way.seen = new Endpoint(
                    challenge.seenAddress().text(), challenge.seenPort() == 0 ? port : challenge.seenPort());
            client.send(channel, challenge.answer(network, key));
        } else if (signal instanceof Signal.Present present && way.seen != null && !way.isRegistered) {
            way.isRegistered = true;
            for (NodeId node : present.others()) {
                Target target = targets.computeIfAbsent(node, first -> new Target());
                target.presentAt = target.presentAt == null ? channel : target.presentAt;
            }
        } else if (signal instanceof Signal.Introduce introduce && way.isRegistered) {
            answered(channel, introduce.offer());
        }
    }

    private void answered(SignalChannel channel, Offer answer) {
        Target target = targets.get(answer.from());
        Offer.Content sent = target == null ? null : target.sent;
        if (target == null || sent == null || !isAnswer(answer, sent, channel)) {
            return;
        }
        target.sent = null;
        Endpoint remote = answer.content().endpoint();
        send(channel, Offer.Step.SYNC, answer.from(), answer.content().nonce());
        long halfTripMillis = Math.max(1, (nowMillis() - target.offeredMillis) / 2);
        context.owner()
                .setTimer(
                        halfTripMillis,
                        due -> context.runOnContext(here -> {
                            if (!isClosed) {
                                listener.punch(answer.from(), remote);
                            }
                        }));
        if (remote.host().equals(sent.endpoint().host())) {
            listener.sharesRouter();
        }
    }

    private boolean isAnswer(Offer offer, Offer.Content sent, SignalChannel channel) {
        Offer.Content content = offer.content();
        IpAddress address = offer.address();
        IpAddress own = sent.endpoint().ip().orElseThrow();
        return content.step() == Offer.Step.ANSWER
                && content.echo() == sent.nonce()
                && content.to().equals(NodeId.of(key.publicKey()))
                && TrackerUrl.canKnow(channel.tracker(), address)
                && own.canKnow(address)
                && own.isIpv4() == address.isIpv4()
                && address.isOpenToHearsay(content.endpoint().port())
                && offer.isTrulySigned(network, SignatureRule.best());
    }

    /** The listener is not called afterwards. */
    public void close() {
        isClosed = true;
        client.close();
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
