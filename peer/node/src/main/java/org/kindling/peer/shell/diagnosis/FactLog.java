package org.kindling.peer.shell.diagnosis;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.kindling.peer.boundary.Fact;
import org.kindling.protocol.Printable;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.identity.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs facts, each as one line. Not thread-safe.
 *
 * <p>Facts that remote peers can cause at will (all at DEBUG, and those about links and penalties) are limited for each
 * verb to {@value #BURST} lines in a row and one a second in the long run; the next line says how many were dropped.
 */
public final class FactLog {
    private static final Logger LOG = LoggerFactory.getLogger("org.kindling.peer");
    private static final int BURST = 20;
    private static final int LINE_CHARACTERS_MAX = 2_000;

    private final String node;
    private final ChainSummary chain = new ChainSummary();
    private final Map<String, VerbLimiter> limiters = new TreeMap<>();

    public FactLog(NodeId node) {
        this.node = node.shortHex();
    }

    public void print(Fact fact, long nowNanos) {
        chain.summary(fact, nowNanos).ifPresent(line -> LOG.info("{} {}", node, line));
        Level level = Level.valueOf(fact.level().name());
        if (LOG.isEnabledForLevel(level)) {
            line(fact, nowNanos).ifPresent(line -> LOG.atLevel(level).log("{}", line));
        }
    }

    /**
     * The log line of a fact: the node, then the fact, printable and of limited length; empty if the rate limit is
     * reached.
     */
    Optional<String> line(Fact fact, long nowNanos) {
        long dropped = 0;
        if (isRateLimited(fact)) {
            long nowMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos);
            VerbLimiter limiter = limiters.computeIfAbsent(fact.verb(), verb -> new VerbLimiter(nowMillis));
            if (!limiter.admits(nowMillis)) {
                return Optional.empty();
            }
            dropped = limiter.takeDropped();
        }
        String line = node + " " + Printable.of(fact.line(), LINE_CHARACTERS_MAX);
        return Optional.of(dropped == 0 ? line : line + " leftOut=" + dropped);
    }

    private static boolean isRateLimited(Fact fact) {
        return fact.level() == Fact.Level.DEBUG && !isAboutBlock(fact)
                || fact instanceof Fact.BlockRefused
                || fact instanceof Fact.PeerPenalised
                || fact instanceof Fact.LinkOpened
                || fact instanceof Fact.LinkClosed;
    }

    /** A block costs its producer work or stake, so these facts cannot be caused at will. */
    private static boolean isAboutBlock(Fact fact) {
        return fact instanceof Fact.TipChanged || fact instanceof Fact.BlockProduced;
    }

    /** The lines of one verb. */
    private static final class VerbLimiter {
        private final TokenBucket bucket;
        private long dropped;

        VerbLimiter(long nowMillis) {
            this.bucket = new TokenBucket(1, BURST, nowMillis);
        }

        boolean admits(long nowMillis) {
            boolean isAdmitted = bucket.take(1, nowMillis);
            dropped += isAdmitted ? 0 : 1;
            return isAdmitted;
        }

        long takeDropped() {
            long taken = dropped;
            dropped = 0;
            return taken;
        }
    }

    /**
     * Summarises chain progress in one log line: at the first block, then at most once a minute.
     *
     * <p>Rationale: an operator wants to see that the peer is alive; a line for each block hides everything else.
     */
    static final class ChainSummary {
        private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

        private boolean hasLogged;
        private long loggedAtNanos;
        private long blocks;
        private long own;
        private long transactions;

        /** A line if this fact is a new tip and the minute has passed. */
        Optional<String> summary(Fact fact, long nowNanos) {
            if (!(fact instanceof Fact.TipChanged tip)) {
                return Optional.empty();
            }
            blocks++;
            own += tip.isOwn() ? 1 : 0;
            transactions += tip.transactions();
            if (hasLogged && nowNanos - loggedAtNanos < MINUTE_NANOS) {
                return Optional.empty();
            }
            String line = "chain height=" + tip.height() + " block="
                    + tip.block().shortHex() + " blocks=" + blocks + " own=" + own + " transactions=" + transactions;
            reset(nowNanos);
            return Optional.of(line);
        }

        private void reset(long nowNanos) {
            hasLogged = true;
            loggedAtNanos = nowNanos;
            blocks = 0;
            own = 0;
            transactions = 0;
        }
    }
}
