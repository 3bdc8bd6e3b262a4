package org.kindling.peer.core.discovery.source;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.discovery.task.PeerSource;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.message.Message;

/**
 * Schedule of peer exchange: which linked peer is asked for other peers, and when.
 *
 * <p>Each new outbound link is asked at once; then a random link after 2 s, 4 s, 8 s and so on, up to once a minute.
 * The schedule restarts after the last link was lost, and when other peers may have begun to serve as stand-in
 * trackers.
 *
 * <p>Rationale: where many peers join at once the first answers name few, and a minute later is too late for a peer
 * with two links. A peer's record says whether it serves as a tracker, and new invitations need that information.
 */
public final class PeerExchange implements PeerSource {
    private static final long FIRST_PAUSE_MILLIS = 2_000;
    private static final long LONG_PAUSE_MILLIS = 32_000;

    private final long pauseMillisMax;
    private final ConnectedPeers connectedPeers;
    private final RandomChoices choices;
    private final BooleanSupplier hasNewStandIns;
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private long nextMillis = Long.MAX_VALUE;
    private long roundMillis = Long.MAX_VALUE;
    private long lastRoundMillis = Long.MIN_VALUE;

    /** @param hasNewStandIns whether other peers may have begun to serve as trackers since the previous call */
    public PeerExchange(
            Limits.Discovery limits,
            ConnectedPeers connectedPeers,
            RandomChoices choices,
            BooleanSupplier hasNewStandIns) {
        this.pauseMillisMax = limits.exchangeMillis();
        this.connectedPeers = connectedPeers;
        this.choices = choices;
        this.hasNewStandIns = hasNewStandIns;
    }

    /** Call after the session was added to the connected peers. */
    public void established(Session session, long nowMillis, Outbox out) {
        if (session.isOutbound()) {
            ask(session, out);
        }
        if (nextMillis == Long.MAX_VALUE || connectedPeers.size() == 1) {
            restart(nowMillis);
        }
    }

    /**
     * A link of a peer that may be behind NAT has ended. Rationale: the other peer may have a new address, which this
     * one needs before its own changes.
     */
    public void lost(long nowMillis) {
        if (pauseMillis >= LONG_PAUSE_MILLIS) {
            restart(nowMillis);
        }
    }

    /** Asks every link, at most once in two seconds. */
    public void askAll(long nowMillis) {
        roundMillis = Math.max(nowMillis, lastRoundMillis + FIRST_PAUSE_MILLIS);
    }

    /** Restarts the schedule with the shortest pause. */
    private void restart(long nowMillis) {
        pauseMillis = FIRST_PAUSE_MILLIS;
        plan(nowMillis);
    }

    @Override
    public void wake(long nowMillis, DiscoveryContext context, Outbox out) {
        if (hasNewStandIns.getAsBoolean()) {
            restart(nowMillis);
        }
        if (nowMillis >= roundMillis) {
            roundMillis = Long.MAX_VALUE;
            lastRoundMillis = nowMillis;
            connectedPeers.all().forEach(link -> ask(link, out));
        }
        if (nowMillis < nextMillis) {
            return;
        }
        plan(nowMillis);
        List<Session> links = connectedPeers.all();
        if (!links.isEmpty()) {
            ask(links.get(choices.below(links.size())), out);
        }
    }

    private void plan(long nowMillis) {
        nextMillis = nowMillis + choices.about(pauseMillis);
        pauseMillis = Math.min(pauseMillisMax, 2 * pauseMillis);
    }

    private static void ask(Session session, Outbox out) {
        out.send(session.link(), new Message.GetPeers(Message.RECORDS_MAX));
    }

    @Override
    public long nextDeadlineMillis() {
        return Math.min(nextMillis, roundMillis);
    }

    @Override
    public List<PeerView.Source> status() {
        int links = connectedPeers.size();
        PeerView.Standing status = links == 0 ? PeerView.Standing.WAITING : PeerView.Standing.WORKS;
        long nextTryMillis = nextMillis == Long.MAX_VALUE ? 0 : nextMillis;
        return List.of(new PeerView.Source("peer-exchange", "linked peers", status, links + " to ask", nextTryMillis));
    }
}
