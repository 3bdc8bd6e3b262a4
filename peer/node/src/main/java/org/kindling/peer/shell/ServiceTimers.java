package org.kindling.peer.shell;

import io.vertx.core.Vertx;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/** The clock and the timers of the services of one peer. Timers are set, and fire, on its event loop. */
public final class ServiceTimers {
    private final Vertx vertx;
    private final LongSupplier clockMillis;
    private final LongUnaryOperator delays;
    private boolean isStopped;

    /** @param delays as {@link Facilities#delays} */
    public ServiceTimers(Vertx vertx, LongSupplier clockMillis, LongUnaryOperator delays) {
        this.vertx = vertx;
        this.clockMillis = clockMillis;
        this.delays = delays;
    }

    long nowMillis() {
        return clockMillis.getAsLong();
    }

    /** Runs a task once, unless it is cancelled or the services have stopped. */
    public PeerAccess.Subscription after(long millis, Runnable task) {
        long timer = vertx.setTimer(Math.max(1, delays.applyAsLong(millis)), due -> {
            if (!isStopped) {
                task.run();
            }
        });
        return () -> vertx.cancelTimer(timer);
    }

    /** How many times sooner than asked timers fire; more than 1 only in tests. */
    public int speed() {
        return (int) Math.max(1, 60_000 / Math.max(1, delays.applyAsLong(60_000)));
    }

    public void stop() {
        isStopped = true;
    }
}
