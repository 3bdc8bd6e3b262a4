package org.kindling.peer.shell;

import io.vertx.core.Context;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.workers.EventWaits;
import org.kindling.peer.shell.workers.TwoPriorityQueue;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.MessageKind;

/**
 * Queue of events for the core, drained on one event loop.
 *
 * <p>Blocks, votes, the results of computations for them, pings and disk results have high priority, but no message
 * overtakes the Hello of its own link. Rationale: an overloaded peer must at least follow the chain, blocks and votes
 * are useless one slot later, and pings measure the link.
 *
 * <p>If the queue is too long, gossip from links is dropped first, then all messages from links, never the results of
 * the peer's own actions. Rationale: gossip is repeated and requests are retried; a disk result is delivered only once.
 */
final class Mailbox {
    private final Context context;
    private final ShellLimits limits;
    private final Consumer<Event> core;
    private final Runnable afterwards;
    private final TwoPriorityQueue<Waiting> waiting = new TwoPriorityQueue<>();
    /** For each link, the number of waiting low-priority events that its blocks and votes must not overtake. */
    private final Map<LinkId, Integer> barriers = new LinkedHashMap<>();

    private final EventWaits waits;
    private int urgentMessagesWaiting;
    private int otherMessagesWaiting;
    private boolean isScheduled;
    private boolean isOpen;
    private boolean isClosed;
    private volatile int size;
    private final AtomicLong dropped = new AtomicLong();

    /** @param sinceNanos by {@link System#nanoTime} */
    private record Waiting(Event event, boolean isHigh, long sinceNanos) {}

    /**
     * @param core processes one event
     * @param waits records how long each event has waited
     * @param afterwards runs after each batch of events
     */
    Mailbox(Context context, ShellLimits limits, Consumer<Event> core, EventWaits waits, Runnable afterwards) {
        this.context = context;
        this.limits = limits;
        this.core = core;
        this.waits = waits;
        this.afterwards = afterwards;
    }

    /** Any thread. */
    void post(Event event) {
        long now = System.nanoTime();
        context.runOnContext(here -> put(event, now));
    }

    /** On the event loop. */
    void put(Event event) {
        put(event, System.nanoTime());
    }

    /**
     * As {@link #put(Event)}, for an event that has already waited elsewhere.
     *
     * @param sinceNanos start of the wait, by {@link System#nanoTime}
     */
    void put(Event event, long sinceNanos) {
        if (isClosed) {
            return;
        }
        boolean isHigh =
                isUrgent(event) && !(event instanceof Event.MessageReceived news && barriers.containsKey(news.link()));
        if (event instanceof Event.MessageReceived received) {
            int max = isGossip(received.message()) ? limits.gossipWaitingMax() : limits.heardWaitingMax();
            if ((isHigh ? urgentMessagesWaiting : otherMessagesWaiting) >= max) {
                dropped.incrementAndGet();
                return;
            }
            countReceived(isHigh, 1);
        }
        if (!isHigh) {
            barrierOf(event).ifPresent(link -> barriers.merge(link, 1, Integer::sum));
        }
        waiting.add(new Waiting(event, isHigh, sinceNanos), isHigh);
        size = waiting.size();
        schedule();
    }

    private void countReceived(boolean isHigh, int change) {
        urgentMessagesWaiting += isHigh ? change : 0;
        otherMessagesWaiting += isHigh ? 0 : change;
    }

    /** The link whose blocks and votes must not overtake this event. */
    private static Optional<LinkId> barrierOf(Event event) {
        if (event instanceof Event.Connected connected) {
            return Optional.of(connected.link());
        }
        return event instanceof Event.MessageReceived received
                        && (received.message() instanceof Message.Hello || isUrgent(received))
                ? Optional.of(received.link())
                : Optional.empty();
    }

    /** Starts delivery; events put in earlier are kept until then. */
    void open() {
        isOpen = true;
        schedule();
    }

    private void schedule() {
        if (isOpen && !isScheduled) {
            isScheduled = true;
            context.runOnContext(here -> drain());
        }
    }

    private void drain() {
        isScheduled = false;
        for (int i = 0; i < limits.eventsAtOnce(); i++) {
            Optional<Waiting> next = waiting.poll();
            if (next.isEmpty()) {
                break;
            }
            take(next.get());
        }
        size = waiting.size();
        if (!isClosed) {
            afterwards.run();
        }
        if (size > 0) {
            schedule();
        }
    }

    private void take(Waiting next) {
        Event event = next.event();
        if (event instanceof Event.MessageReceived) {
            countReceived(next.isHigh(), -1);
        }
        if (!next.isHigh()) {
            barrierOf(event)
                    .ifPresent(link -> barriers.computeIfPresent(link, (any, count) -> count == 1 ? null : count - 1));
        }
        waits.add(System.nanoTime(), next.sinceNanos());
        core.accept(event);
    }

    /** Discards all events, now and later. */
    void close() {
        isClosed = true;
        waiting.clear();
        barriers.clear();
        size = 0;
    }

    /** Whether no event waits behind the one that is being processed. On the event loop. */
    boolean isEmpty() {
        return waiting.size() == 0;
    }

    /** Any thread. */
    int size() {
        return size;
    }

    /** Any thread. */
    long dropped() {
        return dropped.get();
    }

    static boolean isUrgent(Event event) {
        if (event instanceof Event.MessageReceived received) {
            return isUrgent(received.message());
        }
        return event instanceof Event.Computed computed && computed.result().isOfChain()
                || event instanceof Event.Persisted
                || event instanceof Event.PersistFailed;
    }

    /** Whether a message carries blocks or votes, requests what a new block lacks, or measures the link. */
    private static boolean isUrgent(Message message) {
        return switch (MessageKind.of(message)) {
            case HEADERS, COMPACT_BLOCK, FULL_BLOCK, GET_BLOCK_TRANSACTIONS, BLOCK_TRANSACTIONS, VOTES, FINAL -> true;
            case PING, PONG -> true;
            case SHORT_GOSSIP -> !((Message.ShortGossip) message).want().isEmpty();
            case HELLO,
                    KNOCK,
                    CARRIES,
                    WALLET_URL,
                    DISTANCES,
                    FILES,
                    NEIGHBOURS,
                    INTRODUCE,
                    PROPOSAL,
                    GOODBYE,
                    GET_SPEC,
                    SPEC,
                    GET_PEERS,
                    PEERS,
                    RECEIPT,
                    SNAPSHOT,
                    UNKNOWN -> false;
            case TRANSACTIONS, I_HAVE, I_WANT, I_DONT_WANT, GRAFT, PRUNE, GET_HEADERS, GET_BLOCKS, NOT_FOUND -> false;
        };
    }

    private static boolean isGossip(Message message) {
        return switch (MessageKind.of(message)) {
            case TRANSACTIONS, I_HAVE, I_WANT, I_DONT_WANT, SHORT_GOSSIP, COMPACT_BLOCK, PEERS, UNKNOWN -> true;
            case HELLO,
                    KNOCK,
                    CARRIES,
                    WALLET_URL,
                    DISTANCES,
                    FILES,
                    NEIGHBOURS,
                    INTRODUCE,
                    PROPOSAL,
                    GOODBYE,
                    PING,
                    PONG,
                    GET_SPEC,
                    SPEC,
                    GET_PEERS,
                    RECEIPT,
                    SNAPSHOT,
                    GRAFT,
                    PRUNE,
                    VOTES,
                    FINAL -> false;
            case GET_HEADERS, HEADERS, GET_BLOCKS, FULL_BLOCK, NOT_FOUND -> false;
            case GET_BLOCK_TRANSACTIONS, BLOCK_TRANSACTIONS -> false;
        };
    }
}
