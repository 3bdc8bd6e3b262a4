package org.kindling.tracker.directory.signalling;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.traversal.Offer;
import org.kindling.protocol.traversal.Signal;
import org.kindling.tracker.directory.NetworkRule;
import org.kindling.tracker.directory.SeenHost;

/**
 * Passes offers between the signalling channels of one network and address family.
 *
 * <p>A channel needs no lease. Rationale: a joining peer fetches the network spec with a temporary key. The signatures
 * of offers are left to their addressees: the channel has proved the key already.
 *
 * <p>In a cluster, an offer whose addressee has no channel here goes to all other trackers. Rationale: a tracker that
 * has just joined does not know where the channels are.
 *
 * <p>Not thread-safe. Times are in milliseconds.
 */
public final class Switchboard {
    /** Networks whose peers at other trackers are remembered for {@link Signal.Present}, the latest of each. */
    private static final int REMOTE_SCOPES_MAX = 1_024;

    private final SignallingLimits limits;
    private final NetworkRule networks;
    private final RandomGenerator random;
    private final Crowd channels = new Crowd();
    private final Map<Scope, Registered> scopes =
            new TreeMap<>(Comparator.comparing(Scope::network).thenComparing(Scope::isIpv4));

    /** Oldest first. */
    private final Set<Channel> unregistered = new LinkedHashSet<>();

    private final BoundedMap<Scope, Set<NodeId>> remote = new BoundedMap<>(REMOTE_SCOPES_MAX);
    private final Map<OfferFate, Long> offers = new EnumMap<>(OfferFate.class);
    private @Nullable Consumer<Notice> cluster;

    private record Scope(NetworkId network, boolean isIpv4) {}

    private static final class Registered {
        final Map<NodeId, Channel> byNode = new TreeMap<>();
        final Crowd crowd = new Crowd();
    }

    /** @param random for challenges and samples; in a server it must be unpredictable */
    public Switchboard(SignallingLimits limits, NetworkRule networks, RandomGenerator random) {
        this.limits = limits;
        this.networks = networks;
        this.random = random;
    }

    /**
     * Sends the challenge on a new connection, or closes it if a limit is reached.
     *
     * @param seenPort the source port; 0 if a proxy hides it
     */
    public Channel open(Line line, SeenHost seen, int seenPort, long nowMillis) {
        Bytes nonce = Bytes.random(random, Signal.Challenge.NONCE_SIZE);
        Channel channel = new Channel(line, new Signal.Challenge(nonce, seen.ip(), seenPort), limits, nowMillis);
        if (!seen.isNearby() && channels.countOfHost(seen) >= limits.channelsPerHostMax()) {
            dismiss(channel, Dismissal.TOO_MANY_OF_ONE_HOST);
        } else if (makeRoom(channels, limits.channelsMax(), channel)) {
            channels.add(channel);
            unregistered.add(channel);
            line.send(channel.challenge);
        }
        return channel;
    }

    /** @return false if there is no room, and the newcomer is dismissed */
    private boolean makeRoom(Crowd crowd, int sizeMax, Channel newcomer) {
        if (crowd.size() >= sizeMax) {
            dismiss(crowd.victimFor(newcomer.seen).orElse(newcomer), Dismissal.FULL);
        }
        return newcomer.state != Channel.State.CLOSED;
    }

    /** Handles a signal of the peer; on a closed channel it is ignored. */
    public void received(Channel channel, Signal signal, long nowMillis) {
        Signal.Register register = channel.register;
        if (!channel.sent.take(1, nowMillis)) {
            if (signal instanceof Signal.Introduce) {
                count(OfferFate.TOO_FAST);
            }
            return;
        }
        if (channel.state == Channel.State.CHALLENGED && signal instanceof Signal.Register claim) {
            claimed(channel, claim);
        } else if (channel.state != Channel.State.REGISTERED || register == null) {
            dismiss(channel, Dismissal.MALFORMED);
        } else if (signal instanceof Signal.Introduce introduce) {
            if (introduce.offer().isFrom(register.key(), channel.seen.ip())) {
                pass(new Notice.Offered(register.network(), introduce.offer()), nowMillis);
            } else {
                count(OfferFate.NOT_OWN);
            }
        } else if (signal instanceof Signal.CallBack callBack) {
            if (callBack.port() > IpAddress.SYSTEM_PORT_MAX) {
                channel.line.callBack(callBack.port());
            }
        } else {
            dismiss(channel, Dismissal.MALFORMED);
        }
    }

    private void claimed(Channel channel, Signal.Register register) {
        if (networks.serves(register.network())) {
            channel.register = register;
            channel.state = Channel.State.VERIFYING;
            channel.line.verify(channel, channel.challenge, register);
        } else {
            dismiss(channel, Dismissal.NETWORK_NOT_SERVED);
        }
    }

    /** The result of {@link Line#verify}: registers the channel in place of an older one of its node, or closes it. */
    public void verified(Channel channel, boolean isTrulySigned) {
        Signal.Register register = channel.register;
        if (channel.state != Channel.State.VERIFYING || register == null) {
            return;
        }
        if (!isTrulySigned) {
            dismiss(channel, Dismissal.BAD_SIGNATURE);
            return;
        }
        Scope scope = new Scope(register.network(), channel.seen.ip().isIpv4());
        NodeId node = NodeId.of(register.key());
        find(scope, node).ifPresent(older -> dismiss(older, Dismissal.REPLACED));
        Registered before = scopes.get(scope);
        if (before == null || makeRoom(before.crowd, limits.channelsPerNetworkMax(), channel)) {
            Registered registered = scopes.computeIfAbsent(scope, absent -> new Registered());
            Signal.Present present = sample(others(scope, registered, node));
            registered.byNode.put(node, channel);
            registered.crowd.add(channel);
            unregistered.remove(channel);
            channel.state = Channel.State.REGISTERED;
            channel.line.send(present);
            publish(new Notice.Presence(scope.network(), node, channel.seen.ip(), /* isPresent= */ true));
        }
    }

    private List<NodeId> others(Scope scope, Registered registered, NodeId newcomer) {
        List<NodeId> others = new ArrayList<>(registered.byNode.keySet());
        Set<NodeId> elsewhere = remote.get(scope);
        if (elsewhere != null) {
            elsewhere.stream()
                    .filter(node -> !node.equals(newcomer) && !registered.byNode.containsKey(node))
                    .forEach(others::add);
        }
        return others;
    }

    private Signal.Present sample(List<NodeId> others) {
        int count = Math.min(others.size(), Signal.Present.OTHERS_MAX);
        for (int i = 0; i < count; i++) {
            Collections.swap(others, i, i + random.nextInt(others.size() - i));
        }
        return new Signal.Present(others.subList(0, count));
    }

    private void pass(Notice.Offered offered, long nowMillis) {
        Optional<Channel> addressee = addressee(offered);
        addressee.ifPresent(channel -> deliver(channel, offered.offer(), nowMillis));
        if (cluster != null
                && addressee.filter(channel -> !channel.mayHaveMoved).isEmpty()) {
            count(OfferFate.RELAYED);
            publish(offered);
        } else if (addressee.isEmpty()) {
            count(OfferFate.NO_ADDRESSEE);
        }
    }

    private Optional<Channel> addressee(Notice.Offered offered) {
        return find(scope(offered), offered.offer().content().to());
    }

    private void deliver(Channel addressee, Offer offer, long nowMillis) {
        if (addressee.admits(offer, nowMillis)) {
            count(OfferFate.DELIVERED);
            addressee.line.send(new Signal.Introduce(offer));
        } else {
            count(OfferFate.TOO_FAST);
        }
    }

    private void count(OfferFate fate) {
        offers.merge(fate, 1L, Long::sum);
    }

    /** From now on, gives the notices for the other trackers of the cluster to this consumer. */
    public void publishTo(Consumer<Notice> otherTrackers) {
        cluster = otherTrackers;
    }

    private void publish(Notice notice) {
        if (cluster != null) {
            cluster.accept(notice);
        }
    }

    /** Applies a notice of another tracker; it is never passed on. */
    public void apply(Notice notice, long nowMillis) {
        if (!networks.serves(notice.network())) {
            return;
        }
        if (notice instanceof Notice.Offered offered) {
            addressee(offered).ifPresent(channel -> deliver(channel, offered.offer(), nowMillis));
        } else {
            remember((Notice.Presence) notice);
        }
    }

    private void remember(Notice.Presence presence) {
        Scope scope = scope(presence);
        Set<NodeId> known = remote.get(scope);
        Set<NodeId> nodes = known == null ? BoundedMap.set(Signal.Present.OTHERS_MAX) : known;
        nodes.remove(presence.node());
        if (presence.isPresent()) {
            nodes.add(presence.node());
            remote.renew(scope, nodes);
            find(scope, presence.node())
                    .filter(channel -> !channel.seen.ip().equals(presence.address()))
                    .ifPresent(channel -> channel.mayHaveMoved = true);
        } else if (nodes.isEmpty()) {
            remote.remove(scope);
        }
    }

    private static Scope scope(Notice notice) {
        return new Scope(notice.network(), notice.address().isIpv4());
    }

    private Optional<Channel> find(Scope scope, NodeId node) {
        return Optional.ofNullable(scopes.get(scope)).map(registered -> registered.byNode.get(node));
    }

    /** Closes the channels that have not registered in time, and those of networks that are no longer served. */
    public void sweep(long nowMillis) {
        unregistered.stream()
                .takeWhile(channel -> nowMillis - channel.openedMillis >= limits.registerMillisMax())
                .toList()
                .forEach(channel -> dismiss(channel, Dismissal.NOT_REGISTERED));
        scopes.entrySet().stream()
                .filter(entry -> !networks.serves(entry.getKey().network()))
                .flatMap(entry -> entry.getValue().crowd.all().stream())
                .toList()
                .forEach(channel -> dismiss(channel, Dismissal.NETWORK_NOT_SERVED));
    }

    /** Forgets the channel and closes its line, unless it is closed. */
    public void dismiss(Channel channel, Dismissal reason) {
        if (channel.state != Channel.State.CLOSED) {
            closed(channel);
            channel.line.close(reason);
        }
    }

    /** Forgets a channel whose connection has ended. Idempotent. */
    public void closed(Channel channel) {
        Signal.Register register = channel.register;
        if (channel.state == Channel.State.REGISTERED && register != null) {
            Scope scope = new Scope(register.network(), channel.seen.ip().isIpv4());
            NodeId node = NodeId.of(register.key());
            scopes.computeIfPresent(scope, (same, registered) -> {
                registered.byNode.remove(node);
                registered.crowd.remove(channel);
                return registered.byNode.isEmpty() ? null : registered;
            });
            publish(new Notice.Presence(scope.network(), node, channel.seen.ip(), /* isPresent= */ false));
        }
        channel.state = Channel.State.CLOSED;
        channels.remove(channel);
        unregistered.remove(channel);
    }

    /** The number of offers with this fate since the start. */
    public long offers(OfferFate fate) {
        return offers.getOrDefault(fate, 0L);
    }

    /** The number of open channels, registered or not. */
    public int size() {
        return channels.size();
    }
}
