package org.kindling.peer.core.session;

import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/** An established link: both ends have sent Hello and agree on network and version. */
public final class Session {
    private final PendingHandshake handshake;
    private final Message.Hello hello;
    private final long sinceMillis;
    private long clockOffsetMillis;
    private final MisbehaviourScore misbehaviourScore;
    private ChainTip tip;
    private long pingMillis = Long.MAX_VALUE;
    private long latestPingMillis = Long.MAX_VALUE;
    private long lastSeenMillis;
    private long usefulAtMillis;
    private long nextPingAtMillis;
    private long lastPongMillis;
    private long pingNonce;
    private long pingSentAtMillis = Long.MIN_VALUE;

    Session(PendingHandshake handshake, Message.Hello hello, long nowMillis, long nextPingAtMillis) {
        this.handshake = handshake;
        this.hello = hello;
        this.sinceMillis = nowMillis;
        this.clockOffsetMillis = offset(hello.timeMillis(), handshake.begunMillis(), nowMillis);
        this.misbehaviourScore = new MisbehaviourScore(nowMillis);
        this.tip = hello.tip();
        this.lastSeenMillis = nowMillis;
        this.nextPingAtMillis = nextPingAtMillis;
    }

    /**
     * Clock offset that remains if the remote end has read its clock at any time between these two moments.
     *
     * <p>Rationale: on a busy machine a Hello may wait for seconds before it is handled. An offset that this delay
     * explains is no clock error.
     */
    private static long offset(long theirsMillis, long begunMillis, long receivedMillis) {
        return Math.max(0, theirsMillis - receivedMillis) + Math.min(0, theirsMillis - begunMillis);
    }

    public LinkId link() {
        return handshake.link();
    }

    public NodeId node() {
        return handshake.node();
    }

    public PublicKey key() {
        return handshake.key();
    }

    public Direction direction() {
        return handshake.link().direction();
    }

    public boolean isOutbound() {
        return handshake.isOutbound();
    }

    /** Whether the operator or a capsule named this peer; it is never refused or evicted for lack of room. */
    public boolean isManual() {
        return handshake.isManual();
    }

    /** Observed address of the remote end; for an inbound link not the one to dial. */
    public Endpoint remote() {
        return handshake.remote();
    }

    /** The record in its Hello: key and network match, the signature is unchecked. */
    public PeerRecord record() {
        return hello.self();
    }

    /** Whether the message has only the record of the remote end, which may come unasked after a change of address. */
    boolean isOwnRecord(Message message) {
        return message instanceof Message.Peers peers
                && peers.records().size() == 1
                && peers.records().get(0).nodeId().equals(node());
    }

    public String agent() {
        return hello.agent();
    }

    /** Our host as observed by the remote end; empty for inbound links. */
    public String seenHost() {
        return hello.seenHost();
    }

    /** The chain tip that the remote end claimed when the link began. */
    public ChainTip firstTip() {
        return hello.tip();
    }

    /** The heaviest chain tip that the remote end has claimed. */
    public ChainTip tip() {
        return tip;
    }

    /** Stores a claimed tip if it is heavier than the previous one. */
    public void onTip(ChainTip claimed) {
        if (claimed.work().compareTo(tip.work()) > 0) {
            tip = claimed;
        }
    }

    /**
     * Notes that this link was the first to deliver an accepted transaction or block, which protects it from eviction.
     */
    void wasUseful(long nowMillis) {
        usefulAtMillis = nowMillis;
    }

    /** When the link was established, Unix time. */
    public long sinceMillis() {
        return sinceMillis;
    }

    /** Shortest measured round trip; {@link Long#MAX_VALUE} before the first. */
    public long pingMillis() {
        return pingMillis;
    }

    /** Latest measured round trip; {@link Long#MAX_VALUE} before the first. */
    public long latestPingMillis() {
        return latestPingMillis;
    }

    /** Size of all messages received on this link. */
    public long receivedBytes() {
        return linkRateLimiter().receivedBytes();
    }

    /** Minimum offset of the remote clock at its Hello, or at its last pong that told it; negative if it was behind. */
    public long clockOffsetMillis() {
        return clockOffsetMillis;
    }

    /** Corrects the offset after the local clock was set ahead. */
    void clockWasSetAhead(long byMillis) {
        clockOffsetMillis -= byMillis;
    }

    LinkRateLimiter linkRateLimiter() {
        return handshake.linkRateLimiter();
    }

    MisbehaviourScore misbehaviourScore() {
        return misbehaviourScore;
    }

    /** When it last delivered something new, Unix time; 0 if never. */
    public long usefulAtMillis() {
        return usefulAtMillis;
    }

    long lastSeenMillis() {
        return lastSeenMillis;
    }

    void markAlive(long nowMillis) {
        lastSeenMillis = nowMillis;
    }

    long nextPingAtMillis() {
        return nextPingAtMillis;
    }

    Message.Ping ping(long nonce, long nowMillis, long nextAtMillis) {
        pingNonce = nonce;
        pingSentAtMillis = nowMillis;
        nextPingAtMillis = nextAtMillis;
        return new Message.Ping(nonce);
    }

    /** Postpones the next ping, but not the first, and to at most this long after the last one. */
    void postponePing(long untilMillis, long gapMillisMax) {
        if (pingMillis != Long.MAX_VALUE && pingSentAtMillis == Long.MIN_VALUE) {
            nextPingAtMillis = Math.max(nextPingAtMillis, Math.min(untilMillis, lastPongMillis + gapMillisMax));
        }
    }

    void pong(Message.Pong pong, long nowMillis) {
        if (pingSentAtMillis != Long.MIN_VALUE && pong.nonce() == pingNonce) {
            if (pong.clockMillis() > 0) {
                clockOffsetMillis = offset(pong.clockMillis(), pingSentAtMillis, nowMillis);
            }
            lastPongMillis = nowMillis;
            latestPingMillis = nowMillis - pingSentAtMillis;
            pingMillis = Math.min(pingMillis, latestPingMillis);
            pingSentAtMillis = Long.MIN_VALUE;
        }
    }

    @Override
    public String toString() {
        return link() + " with " + node() + " at " + remote();
    }

    /**
     * Score for minor protocol violations; it decays by one point per second.
     *
     * <p>Rationale: each violation can have an innocent cause (a response that crossed a time-out, a promise broken by
     * a restart), so a single one has no effect; only a series is misbehaviour. Late responses and broken promises
     * weigh little. A message above the rate limit weighs least, because it was already dropped.
     */
    static final class MisbehaviourScore {
        private static final double DECAY_PER_MILLI = 0.001;

        private double points;
        private long countedAtMillis;

        MisbehaviourScore(long nowMillis) {
            this.countedAtMillis = nowMillis;
        }

        /** @return the score including this fault */
        double add(Fault fault, long nowMillis) {
            double decayed = (nowMillis - countedAtMillis) * DECAY_PER_MILLI;
            points = Math.max(0, points - decayed) + weight(fault);
            countedAtMillis = nowMillis;
            return points;
        }

        private static int weight(Fault fault) {
            return switch (fault) {
                case TOO_FAST -> 1;
                case UNASKED, BROKEN_PROMISE -> 2;
                default -> 10;
            };
        }
    }
}
