package org.kindling.peer.shell;

import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.disk.store.ServiceFiles;
import org.kindling.peer.shell.workers.Workers;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Something that a peer does above its network and its ledger. Not a promised interface.
 *
 * <p>A peer runs each class that is listed in {@code META-INF/services}. One instance serves all peers of a process, so
 * the state of a peer belongs in {@link Running}.
 */
public interface PeerService extends ServiceFiles {

    /** Called on the peer's event loop, once its core runs. Must not block. */
    Running start(ServiceHost host, Core core);

    /**
     * A fork takes along what is in the state, as the rules of the ledger decide. A service that keeps more says here
     * what stays behind.
     */
    default Optional<ForkLoss> fork(NetworkSpec spec) {
        return Optional.empty();
    }

    /** The service of one peer. */
    interface Running {

        /** Receives each fact of the core, on the peer's event loop. An exception is a bug, and stops the peer. */
        default void hear(Fact fact) {}

        /** Called once for each listener. The handlers run on the event loop of that listener. */
        default void routes(RouteTable table) {}

        /**
         * Called once on the peer's event loop, when the peer is closed or killed. No fact and no timer follows. It
         * must begin no write: a killed process could not either.
         *
         * @return completes when the service no longer uses the data directory
         */
        default Future<?> stop() {
            return Future.succeededFuture();
        }
    }

    /**
     * For a service that has a part in the core, because it exchanges messages with other peers.
     *
     * @param events gives the core an event, on the peer's event loop
     * @param bugs stops the peer, from any thread
     */
    record Core(PeerOptions options, Workers workers, Consumer<Event> events, Consumer<Throwable> bugs) {}

    /**
     * @param blocks receives the blocks up to the fork, oldest first
     * @param count of the things that stay behind after these blocks
     */
    record ForkLoss(Consumer<Block> blocks, LongSupplier count) {}
}
