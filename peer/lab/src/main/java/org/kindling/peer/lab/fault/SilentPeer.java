package org.kindling.peer.lab.fault;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.message.Message;

/**
 * A peer that takes part in the handshake and in gossip and passes nothing on: it answers Hello, pings and requests for
 * peers, accepts grafts, and drops every transaction and block. If it has targets, it dials them for as long as it
 * runs.
 *
 * <p>It is not based on a production peer. Rationale: thousands of them surround a hundred peers, and they need no
 * state.
 */
public final class SilentPeer implements Actor {
    /** Overstated, so that the peer looks well connected. */
    private static final Message.Reach WELL_CONNECTED = new Message.Reach(60, 1_000);

    private static final long DIAL_TIMEOUT_MILLIS = 5_000;
    private static final Duration GRAFT_PERIOD = Duration.ofSeconds(61);
    private static final long RECORD_MILLIS = 12 * 3_600_000L;

    /**
     * Which peers a silent peer names and dials.
     *
     * @param records the records it sends when asked for peers, its own among them; may still grow
     * @param endpoints the endpoints it dials, in turn and again from the start
     * @param links how many outbound links it keeps
     * @param redials how many dials it makes in each round after the first
     * @param pause between two rounds; the first starts within one pause
     */
    public record Company(List<PeerRecord> records, List<Endpoint> endpoints, int links, int redials, Duration pause) {
        /** A silent peer that dials no other peer. */
        public static Company of(List<PeerRecord> records) {
            return new Company(records, List.of(), 0, 0, Duration.ofDays(1));
        }
    }

    private final PeerRecord self;
    private final Company company;
    private final SplittableRandom random;
    private final FaultCounts faultCounts;
    private final Set<LinkId> dialled = new LinkedHashSet<>();
    private final Set<LinkId> pruned = new LinkedHashSet<>();
    private int nextEndpoint;
    private long lastLink;
    private boolean hasDialled;
    private Instant nextDialsAt;
    private Instant nextGraftsAt;

    public SilentPeer(PeerSetup setup, Company company, SplittableRandom random, FaultCounts faultCounts, Instant now) {
        this.self = record(setup, now);
        this.company = company;
        this.random = random;
        this.faultCounts = faultCounts;
        this.nextEndpoint = company.endpoints().isEmpty()
                ? 0
                : random.nextInt(company.endpoints().size());
        this.nextDialsAt = now.plusMillis(random.nextLong(company.pause().toMillis()));
        this.nextGraftsAt = now.plus(GRAFT_PERIOD);
    }

    private static PeerRecord record(PeerSetup setup, Instant now) {
        return PeerRecord.of(
                setup.key(),
                setup.spec().id(),
                setup.spec().rulesId(),
                setup.reachableAt(),
                now.toEpochMilli() + RECORD_MILLIS);
    }

    /** Its own signed record. */
    public PeerRecord self() {
        return self;
    }

    @Override
    public PeerView view() {
        throw new UnsupportedOperationException("a silent peer has no view");
    }

    @Override
    public Step step(Instant now, Event event) {
        List<Action> actions = new ArrayList<>();
        if (event instanceof Event.MessageReceived received) {
            answer(now, received, actions);
        } else if (event instanceof Event.Disconnected gone) {
            forget(gone.link());
        } else if (event instanceof Event.DialFailed failed) {
            forget(failed.link());
        }
        if (company.links() == 0) {
            return new Step(actions, Instant.MAX);
        }
        if (!now.isBefore(nextDialsAt)) {
            nextDialsAt = now.plus(company.pause());
            dial(actions);
        }
        if (!now.isBefore(nextGraftsAt)) {
            nextGraftsAt = now.plus(GRAFT_PERIOD);
            pruned.forEach(link -> actions.add(new Action.Send(link, new Message.Graft())));
            pruned.clear();
        }
        return new Step(actions, nextDialsAt.isBefore(nextGraftsAt) ? nextDialsAt : nextGraftsAt);
    }

    private void forget(LinkId link) {
        dialled.remove(link);
        pruned.remove(link);
    }

    private void dial(List<Action> actions) {
        int most = hasDialled ? company.redials() : company.links();
        hasDialled = true;
        for (int i = 0; i < most && dialled.size() < company.links(); i++) {
            Endpoint endpoint =
                    company.endpoints().get(nextEndpoint++ % company.endpoints().size());
            LinkId link = new LinkId(Direction.OUTBOUND, ++lastLink);
            dialled.add(link);
            actions.add(new Action.Dial(link, endpoint, Optional.empty(), DIAL_TIMEOUT_MILLIS));
        }
    }

    private void answer(Instant now, Event.MessageReceived received, List<Action> actions) {
        LinkId link = received.link();
        Message message = received.message();
        if (message instanceof Message.Hello hello) {
            actions.add(new Action.Send(link, hello(hello, now)));
            actions.add(new Action.Send(link, new Message.Graft()));
        } else if (message instanceof Message.Ping ping) {
            actions.add(new Action.Send(link, new Message.Pong(ping.nonce())));
        } else if (message instanceof Message.GetPeers) {
            actions.add(new Action.Send(link, new Message.Peers(records(), WELL_CONNECTED)));
        } else if (message instanceof Message.Prune) {
            pruned.add(link);
        } else if (message instanceof Message.Transactions || message instanceof Message.CompactBlock) {
            faultCounts.count("message-swallowed");
        }
    }

    /** Reports the tip of the other peer's own Hello as its own, so that the other peer requests no blocks. */
    private Message.Hello hello(Message.Hello received, Instant now) {
        return new Message.Hello(
                Message.Hello.VERSION,
                received.network(),
                self,
                received.tip(),
                "kindling-mute/1",
                now.toEpochMilli(),
                "");
    }

    private List<PeerRecord> records() {
        List<PeerRecord> known = company.records();
        List<PeerRecord> sent = new ArrayList<>();
        int most = Math.min(Message.RECORDS_MAX, known.size());
        int from = known.isEmpty() ? 0 : random.nextInt(known.size());
        for (int i = 0; i < most; i++) {
            sent.add(known.get((from + i) % known.size()));
        }
        return sent;
    }
}
