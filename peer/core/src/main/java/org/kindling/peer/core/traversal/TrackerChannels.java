package org.kindling.peer.core.traversal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.nat.SignalChannel;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.traversal.Signal;

/**
 * The signalling channels of this peer: while it needs introductions, one to each Kindling tracker over IPv4 and one
 * over IPv6.
 */
final class TrackerChannels {
    /** Further trackers get no channel. */
    private static final int TRACKERS_MAX = 3;

    /** A tracker without signalling, or an address family that does not lead to it, is tried again after so long. */
    private static final long UNSUPPORTED_MILLIS = 900_000;

    private static final long REGISTRATION_MILLIS = 20_000;
    private static final long ISOLATED_RETRY_MILLIS_MAX = 15_000;

    /** A channel that lasted so long ends the back-off. */
    private static final long STEADY_MILLIS = 30_000;

    private static final double OFFERS_PER_SECOND = 8;
    private static final double OFFERS_BURST = 96;

    private final NetworkId network;
    private final KeyPair key;
    private final int port;
    private final Limits.Discovery limits;
    private final RandomChoices choices;
    private final Map<SignalChannel, State> channels = new LinkedHashMap<>();
    private boolean isWanted;

    private static final class State {
        private final TokenBucket offers = new TokenBucket(OFFERS_PER_SECOND, OFFERS_BURST, 0);
        private boolean isOpen;
        private long openedMillis;
        private long nextTryMillis;
        private int failures;
        private @Nullable Introducer challenged;
        private @Nullable Introducer registered;
        private List<NodeId> present = List.of();
        private int calledBackPort;
        private boolean isUpgradeLost;

        long deadlineMillis() {
            if (!isOpen) {
                return nextTryMillis;
            }
            return registered == null ? openedMillis + REGISTRATION_MILLIS : Long.MAX_VALUE;
        }

        void closed(long retryAtMillis) {
            isOpen = false;
            challenged = null;
            registered = null;
            present = List.of();
            calledBackPort = 0;
            nextTryMillis = retryAtMillis;
        }
    }

    TrackerChannels(PeerSetup setup, RandomChoices choices) {
        this.network = setup.spec().announcedId();
        this.key = setup.key();
        this.port = setup.openPort();
        this.limits = setup.limits().discovery();
        this.choices = choices;
        setup.trackers().stream()
                .filter(tracker -> TrackerUrl.swarm(tracker).isEmpty())
                .limit(TRACKERS_MAX)
                .forEach(tracker -> {
                    channels.put(new SignalChannel(tracker, /* isIpv6= */ false), new State());
                    channels.put(new SignalChannel(tracker, /* isIpv6= */ true), new State());
                });
    }

    /** @param callBackPort the port that each tracker is asked to test, once; 0 for none */
    void wake(boolean isNeeded, int callBackPort, long nowMillis, Outbox out) {
        isWanted = isNeeded;
        channels.forEach((channel, state) -> {
            if (state.isOpen && (!isWanted || nowMillis >= state.deadlineMillis())) {
                out.closeSignalling(channel);
                state.closed(nowMillis + (isWanted ? limits.retryMillisMax() : 0));
            } else if (isWanted && nowMillis >= state.deadlineMillis()) {
                state.isOpen = true;
                state.openedMillis = nowMillis;
                out.openSignalling(channel);
            } else if (state.registered != null && state.calledBackPort != callBackPort) {
                state.calledBackPort = callBackPort;
                if (callBackPort != 0) {
                    out.sendSignal(channel, new Signal.CallBack(callBackPort));
                }
            }
        });
    }

    long nextDeadlineMillis() {
        long next = Long.MAX_VALUE;
        for (State state : channels.values()) {
            next = Math.min(next, state.deadlineMillis());
        }
        return isWanted ? next : Long.MAX_VALUE;
    }

    /** @return whether it was the expected challenge, which is then answered */
    boolean challenged(SignalChannel channel, Signal.Challenge challenge, Outbox out) {
        State state = channels.get(channel);
        if (state == null || !state.isOpen || state.challenged != null) {
            return false;
        }
        state.isUpgradeLost = false;
        boolean hasPort = challenge.seenPort() != 0;
        Endpoint seen = new Endpoint(challenge.seenAddress().text(), hasPort ? challenge.seenPort() : port);
        state.challenged = new Introducer.ByTracker(channel, seen, hasPort);
        out.sendSignal(channel, challenge.answer(network, key));
        return true;
    }

    void present(SignalChannel channel, Signal.Present present) {
        State state = channels.get(channel);
        if (state != null && state.challenged != null) {
            state.registered = state.challenged;
            state.present = present.others();
        }
    }

    void closed(Event.SignallingClosed event, boolean isIsolated, long nowMillis) {
        State state = channels.get(event.channel());
        if (state == null || !state.isOpen) {
            return;
        }
        if (state.registered != null && nowMillis - state.openedMillis >= STEADY_MILLIS) {
            state.failures = 0;
        }
        long longest = isIsolated ? ISOLATED_RETRY_MILLIS_MAX : limits.retryMillisMax();
        state.isUpgradeLost = event.isUpgradeLost();
        // The operator who mends the proxy looks for the effect at once.
        long pauseMillis = event.isUnsupported() && !event.isUpgradeLost()
                ? choices.atLeast(UNSUPPORTED_MILLIS)
                : choices.retryMillis(state.failures++, limits.retryMillisMin(), longest);
        state.closed(nowMillis + pauseMillis);
    }

    /** This peer has lost its links or has moved: closed channels are tried at once. */
    void retrySoon(long nowMillis) {
        for (State state : channels.values()) {
            state.failures = 0;
            state.nextTryMillis = Math.min(state.nextTryMillis, nowMillis + limits.retryMillisMin());
        }
    }

    /** The tracker of this channel, if it is registered and another offer is within the rate limit. */
    Optional<Introducer> takeOffer(SignalChannel channel, long nowMillis) {
        return Optional.ofNullable(channels.get(channel))
                .filter(state -> state.offers.take(1, nowMillis))
                .map(state -> state.registered);
    }

    /** The registered channels, each with the peers that were present when it registered. */
    Map<Introducer, List<NodeId>> introducers() {
        Map<Introducer, List<NodeId>> introducers = new LinkedHashMap<>();
        for (State state : channels.values()) {
            if (state.registered != null) {
                introducers.put(state.registered, state.present);
            }
        }
        return introducers;
    }

    /** The trackers that are wanted and have no registered channel, because a proxy drops the upgrade. */
    List<String> withoutUpgrade() {
        List<String> registered = trackers();
        return channels.entrySet().stream()
                .filter(entry -> isWanted && entry.getValue().isUpgradeLost)
                .map(entry -> entry.getKey().tracker())
                .filter(tracker -> !registered.contains(tracker))
                .distinct()
                .toList();
    }

    /** The trackers with a registered channel. */
    List<String> trackers() {
        return channels.entrySet().stream()
                .filter(entry -> entry.getValue().registered != null)
                .map(entry -> entry.getKey().tracker())
                .distinct()
                .toList();
    }
}
