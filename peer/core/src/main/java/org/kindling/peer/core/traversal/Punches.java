package org.kindling.peer.core.traversal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;

/** The hole punches under way, and when each peer may be tried again. */
final class Punches {
    /** Punches at a time, as initiator and responder together. */
    static final int AT_ONCE_MAX = 24;

    private static final long ISOLATED_RETRY_MILLIS_MAX = 15_000;
    private static final long RETRY_MILLIS_MAX = 300_000;
    private static final int REMEMBERED_MAX = 256;

    /** A failure is reported for so long; it is repeated sooner while the other peer runs. */
    private static final long REPORTED_MILLIS = 2 * RETRY_MILLIS_MAX;

    /** Linux routers keep a closed entry for 10 s, and the last 2 s of a punch send no new request. */
    private static final long QUIET_MILLIS = 9_000;

    private final Limits.Discovery limits;
    private final Discovery discovery;
    private final RandomChoices choices;
    private final Map<NodeId, Punch> running = new LinkedHashMap<>();

    /** Kept beyond the end of a punch, because on a busy machine its result may be handled later. */
    private final Map<LinkId, LinkOrigin> dials = new BoundedMap<>(REMEMBERED_MAX);

    private final BoundedMap<NodeId, Tries> tries = new BoundedMap<>(REMEMBERED_MAX);

    /** @param failure what it means if no link results; empty for a try by the clock, where it means nothing */
    private record Punch(
            Endpoint endpoint,
            boolean isClient,
            LinkOrigin origin,
            Optional<Reachability.Cause> failure,
            long endMillis) {}

    private static final class Tries {
        private int count;
        private long nextMillis;
        private int failures;
        private long failedMillis;
        private Reachability.@Nullable Cause cause;
        private Optional<Endpoint> endpoint = Optional.empty();
    }

    Punches(Limits.Discovery limits, Discovery discovery, RandomChoices choices) {
        this.limits = limits;
        this.discovery = discovery;
        this.choices = choices;
    }

    /**
     * Dials from the listening port. Other dials to the node are cancelled, because one of them may use the same two
     * endpoints.
     */
    void start(
            NodeId node,
            Endpoint endpoint,
            boolean isClient,
            LinkOrigin origin,
            Optional<Reachability.Cause> failure,
            long nowMillis,
            Outbox out) {
        if (running.size() >= AT_ONCE_MAX || running.containsKey(node)) {
            return;
        }
        discovery.calledBy(node).forEach(dial -> out.close(dial, Fault.SECOND_LINK));
        discovery.listeningPort().used(endpoint, nowMillis);
        long timeoutMillis = limits.dialTimeoutMillis();
        if (isClient) {
            dials.put(out.dial(endpoint, Optional.of(node), timeoutMillis, Action.Dial.Mode.PUNCH), origin);
        } else {
            out.openHole(endpoint, timeoutMillis);
        }
        running.put(node, new Punch(endpoint, isClient, origin, failure, nowMillis + timeoutMillis));
    }

    /** @return how the connection came about, if it is the result of a punch */
    Optional<LinkOrigin> connected(NodeId node, LinkId link, Endpoint remote, long nowMillis) {
        Optional<Punch> punch = Optional.ofNullable(running.get(node));
        Tries earlier = tries.get(node);
        if (earlier != null) {
            earlier.cause = null;
            earlier.failures = 0;
        }
        if (link.direction() == Direction.OUTBOUND) {
            Optional<LinkOrigin> origin = Optional.ofNullable(dials.remove(link));
            origin.ifPresent(punched -> running.remove(node));
            return origin;
        }
        if (punch.filter(known -> known.endpoint().equals(remote)).isPresent()) {
            running.remove(node);
            return punch.map(Punch::origin);
        }
        boolean isLate = discovery.listeningPort().hasHole(remote::equals, nowMillis);
        return isLate ? Optional.of(LinkOrigin.PUNCHED_BY_CLOCK) : Optional.empty();
    }

    /** This peer has sent an offer. The pause grows with each one, also if a link results that does not last. */
    void offered(NodeId node, boolean isIsolated, long nowMillis) {
        Tries earlier = triesOf(node);
        long longest = isIsolated ? ISOLATED_RETRY_MILLIS_MAX : RETRY_MILLIS_MAX;
        earlier.nextMillis = nowMillis
                + limits.dialTimeoutMillis()
                + choices.retryMillis(earlier.count++, limits.retryMillisMin(), longest);
    }

    void failed(NodeId node, Optional<Endpoint> endpoint, Reachability.Cause cause, long nowMillis) {
        Tries earlier = triesOf(node);
        earlier.failures++;
        earlier.failedMillis = nowMillis;
        earlier.cause = cause;
        earlier.endpoint = endpoint;
    }

    private Tries triesOf(NodeId node) {
        Tries known = Objects.requireNonNullElseGet(tries.get(node), Tries::new);
        tries.renew(node, known);
        return known;
    }

    /** A link to this node has lasted, so the next offer need not wait. */
    void forget(NodeId node) {
        tries.remove(node);
    }

    /** This peer has lost its links or has moved: what failed before may work now. */
    void retrySoon(long nowMillis) {
        for (Tries earlier : tries.values()) {
            earlier.count = 0;
            earlier.nextMillis = Math.min(earlier.nextMillis, nowMillis + limits.retryMillisMin());
        }
    }

    boolean isRunning(NodeId node) {
        return running.containsKey(node);
    }

    /** The number of running punches that will give outbound links. */
    int dials() {
        return (int) running.values().stream()
                .filter(punch -> punch.isClient() && punch.failure().isPresent())
                .count();
    }

    boolean isDue(NodeId node, long nowMillis) {
        Tries earlier = tries.get(node);
        return !isRunning(node) && (earlier == null || nowMillis >= earlier.nextMillis);
    }

    /**
     * Whether agreed punches with this node fail repeatedly, and the latest has just ended. Rationale: offers of both
     * ends and the rendezvous together would never leave the routers time to forget an entry that blocks them.
     */
    boolean needsQuiet(NodeId node, long nowMillis) {
        Tries earlier = tries.get(node);
        return earlier != null
                && earlier.cause == Reachability.Cause.BLOCKED
                && earlier.failures > 1
                && nowMillis - earlier.failedMillis < QUIET_MILLIS;
    }

    /** Whether the latest offer to this node got no answer. */
    boolean isUnanswered(NodeId node) {
        Tries earlier = tries.get(node);
        return earlier != null && earlier.cause == Reachability.Cause.NO_ANSWER;
    }

    /** How many offers this node has got without a lasting link. */
    int offers(NodeId node) {
        Tries earlier = tries.get(node);
        return earlier == null ? 0 : earlier.count;
    }

    void wake(long nowMillis) {
        for (NodeId node : List.copyOf(running.keySet())) {
            Punch punch = Objects.requireNonNull(running.get(node));
            if (nowMillis >= punch.endMillis()) {
                running.remove(node);
                punch.failure().ifPresent(cause -> failed(node, Optional.of(punch.endpoint()), cause, nowMillis));
            }
        }
    }

    long nextDeadlineMillis() {
        return running.values().stream().mapToLong(Punch::endMillis).min().orElse(Long.MAX_VALUE);
    }

    /** The nodes whose latest punch has failed. */
    List<Reachability.Unlinked> failures(long nowMillis) {
        List<Reachability.Unlinked> failures = new ArrayList<>();
        tries.forEach((node, earlier) -> {
            if (earlier.cause != null && nowMillis - earlier.failedMillis < REPORTED_MILLIS) {
                failures.add(new Reachability.Unlinked(node, earlier.endpoint, earlier.cause, earlier.failures));
            }
        });
        return failures;
    }
}
