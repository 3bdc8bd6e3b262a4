package org.kindling.bench.network;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import org.kindling.localnet.process.Await;
import org.kindling.protocol.identity.Endpoint;

/** A TCP relay on loopback that passes all bytes on after a delay, in both directions. */
final class DelayLine {
    static final String LOOPBACK = "127.0.0.1";

    private final Vertx vertx;
    private final long delayMillis;
    private final int port;
    private volatile int targetPort;

    /** It ends with the Vert.x instance. */
    DelayLine(Vertx vertx, long delayMillis) {
        this.vertx = vertx;
        this.delayMillis = delayMillis;
        NetClient client = vertx.createNetClient();
        NetServer server = vertx.createNetServer().connectHandler(caller -> {
            caller.pause();
            client.connect(targetPort, LOOPBACK)
                    .onFailure(refused -> caller.close())
                    .onSuccess(target -> {
                        forward(caller, target);
                        forward(target, caller);
                        caller.resume();
                    });
        });
        this.port = Await.result(server.listen(0, LOOPBACK), "a relay cannot listen")
                .actualPort();
    }

    Endpoint endpoint() {
        return new Endpoint(LOOPBACK, port);
    }

    void leadTo(Endpoint target) {
        targetPort = target.port();
    }

    /** Timers of one event loop with equal delays fire in the order in which they were set. */
    private void forward(NetSocket from, NetSocket to) {
        from.handler(bytes -> vertx.setTimer(delayMillis, fired -> to.write(bytes)));
        from.exceptionHandler(reset -> from.close());
        from.closeHandler(closed -> vertx.setTimer(delayMillis, fired -> to.close()));
    }
}
