package org.kindling.cli;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.shell.net.NetLimits;
import org.kindling.peer.shell.net.Transport;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;

/** Punches once at the host of its argument as a peer does, and ends with the result. */
final class PunchProgram {
    private static final int PORT = 7000;

    private PunchProgram() {}

    public static void main(String[] arguments) {
        Action.Dial punch = new Action.Dial(
                new LinkId(Direction.OUTBOUND, 1),
                new Endpoint(arguments[0], PORT),
                Optional.empty(),
                Limits.standard().discovery().dialTimeoutMillis(),
                Action.Dial.Mode.PUNCH);
        Vertx vertx = Vertx.vertx();
        Context context = vertx.getOrCreateContext();
        context.runOnContext(here -> {
            Transport transport = new Transport(
                    vertx,
                    context,
                    KeyPair.generate(new SecureRandom()),
                    /* magic= */ 1,
                    NetLimits.standard(),
                    Runnable::run,
                    WayOut.DIRECT,
                    Instant::now,
                    result -> vertx.close());
            transport.listen("0.0.0.0", PORT).onSuccess(port -> {
                transport.port().share();
                transport.dial(punch);
            });
        });
    }
}
