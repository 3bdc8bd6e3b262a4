package org.kindling.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.util.Optional;
import java.util.function.Supplier;

/** An HTTP server that follows its {@link ListenAddress}, and keeps its port. One of Vert.x listens only once. */
public final class MovingServer {
    private final Vertx vertx;
    private final Supplier<HttpServer> factory;
    private volatile Optional<HttpServer> current = Optional.empty();
    private volatile boolean isClosed;

    /** @param factory creates a server with its handlers, once for each address */
    public MovingServer(Vertx vertx, Supplier<HttpServer> factory) {
        this.vertx = vertx;
        this.factory = factory;
    }

    public Future<MovingServer> listen(int port, String host) {
        return ListenAddress.bind(vertx, host, address -> moveTo(address, port), () -> isClosed)
                .map(this);
    }

    private Future<?> moveTo(String address, int firstPort) {
        Optional<HttpServer> earlier = current;
        return factory.get()
                .listen(earlier.map(HttpServer::actualPort).orElse(firstPort), address)
                .onSuccess(next -> {
                    current = Optional.of(next);
                    earlier.ifPresent(HttpServer::close);
                    if (isClosed) {
                        next.close();
                    }
                });
    }

    /** 0 until it listens. */
    public int actualPort() {
        return current.map(HttpServer::actualPort).orElse(0);
    }

    public Future<Void> close() {
        isClosed = true;
        return current.map(HttpServer::close).orElseGet(Future::succeededFuture);
    }
}
