package org.kindling.localnet.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.kindling.localnet.process.PeerWaves;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.protocol.internal.Wait;

/** Polls the peers of the demonstration until a condition holds; gives up when they make no progress. */
final class PeerWait {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long TIMEOUT_BLOCKS = 32;
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);
    private static final long STALL_TIMEOUT_BLOCKS = 16;
    private static final long POLL_MILLIS = 250;
    private static final long POLL_MILLIS_PER_PEER = 10;

    private final int peers;
    private final long blockMillis;
    private final Stopper stopper;

    /**
     * @param blockMillis interval between blocks
     * @param stopper ends every wait
     */
    PeerWait(int peers, long blockMillis, Stopper stopper) {
        this.stopper = stopper;
        this.peers = peers;
        this.blockMillis = blockMillis;
    }

    /** Returns when the condition holds, or after the longer of two minutes and 32 blocks. */
    void until(BooleanSupplier condition, Runnable onPoll) {
        Wait wait = Wait.upTo(longer(TIMEOUT, TIMEOUT_BLOCKS));
        while (!PeerQueries.tryNow(condition::getAsBoolean).orElse(false) && !wait.isOver()) {
            onPoll.run();
            pause();
        }
    }

    /**
     * Like {@link #until}, but fails when the peers make no progress.
     *
     * @param progress a number that grows while they do
     * @throws StartFailed if it has not grown for the longer of one minute and 16 blocks
     */
    void whileProgressing(BooleanSupplier condition, LongSupplier progress, Runnable onPoll) {
        Duration stall = longer(STALL_TIMEOUT, STALL_TIMEOUT_BLOCKS);
        AtomicLong highest = new AtomicLong(Long.MIN_VALUE);
        Wait wait = Wait.upTo(stall);
        until(condition, () -> {
            onPoll.run();
            long now = PeerQueries.tryNow(progress::getAsLong).orElse(Long.MIN_VALUE);
            if (now > highest.get()) {
                highest.set(now);
                wait.renew();
            } else if (wait.isOver()) {
                throw new StartFailed(
                        "no peer has made progress for " + stall.toSeconds() + " s; " + PeerWaves.advice(peers));
            }
        });
    }

    private Duration longer(Duration least, long blocks) {
        return Duration.ofMillis(Math.max(least.toMillis(), blocks * blockMillis));
    }

    /** Waits for the next poll. Rationale: the more peers there are, the more CPU time their answers take. */
    void pause() {
        if (stopper.pause(Math.max(POLL_MILLIS, POLL_MILLIS_PER_PEER * peers))) {
            throw new StartFailed("interrupted");
        }
    }

    /** Repeats a query until it is answered. */
    <T> T awaitAnswer(Supplier<T> query) {
        List<T> found = new ArrayList<>(1);
        until(() -> PeerQueries.tryNow(query).map(found::add).orElse(false), () -> {});
        if (found.isEmpty()) {
            throw new StartFailed("a peer no longer answers");
        }
        return found.get(0);
    }
}
