package org.kindling.peer.shell.net;

import io.vertx.core.Vertx;
import java.util.function.Function;
import org.kindling.peer.boundary.step.Action;

/**
 * Reports another process with the node key of this peer, and dials it again for as long as it answers. Rationale: the
 * core soon forgets an address that leads to no link, but both operators must see the warning until one peer stops.
 *
 * <p>Runs on the event loop of the transport.
 */
final class SameKeyWatch {
    private static final long AGAIN_MILLIS = 60_000;
    private static final long NO_TIMER = -1;

    private final Vertx vertx;
    private final Function<Action.Dial, OutboundDial> dialler;
    private Runnable listener = () -> {};
    private long timer = NO_TIMER;
    private boolean isClosed;

    SameKeyWatch(Vertx vertx, Function<Action.Dial, OutboundDial> dialler) {
        this.vertx = vertx;
        this.dialler = dialler;
    }

    void tell(Runnable next) {
        listener = next;
    }

    /** The other process has dialled this one. */
    void seen() {
        listener.run();
    }

    /** The other process has answered this dial. */
    void answered(Action.Dial dial) {
        if (!isClosed) {
            seen();
            vertx.cancelTimer(timer);
            timer = vertx.setTimer(AGAIN_MILLIS, due -> dialAgain(dial));
        }
    }

    private void dialAgain(Action.Dial dial) {
        dialler.apply(dial).settled().onComplete(settled -> {
            if (settled.succeeded()) {
                Connections.on(settled.result().socket().channelHandlerContext().channel());
            } else if (settled.cause() instanceof SameKeyException) {
                answered(dial);
            }
        });
    }

    void close() {
        isClosed = true;
        vertx.cancelTimer(timer);
    }
}
