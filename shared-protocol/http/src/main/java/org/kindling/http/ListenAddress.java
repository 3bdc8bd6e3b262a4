package org.kindling.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.kindling.protocol.identity.IpAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds a socket to the address that a host name has on this machine: waits for a name that appears late, and binds
 * again when it moves to another address of this machine. Runs on the context of the caller.
 */
public final class ListenAddress {
    private static final Logger LOG = LoggerFactory.getLogger(ListenAddress.class);
    private static final long LOOKUP_MILLIS = 2_000;

    /** After so long an unknown name counts as mistyped. */
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

    private final Vertx vertx;
    private final String name;
    private final Function<String, Future<?>> binder;
    private final BooleanSupplier isClosed;
    private final WorkerExecutor worker;
    private final long startNanos = System.nanoTime();

    /** Empty while a move has failed. */
    private String bound = "";

    private ListenAddress(Vertx vertx, String name, Function<String, Future<?>> binder, BooleanSupplier isClosed) {
        this.vertx = vertx;
        this.name = name;
        this.binder = binder;
        this.isClosed = isClosed;
        this.worker = vertx.createSharedWorkerExecutor("kindling-listen-names", 1);
    }

    /**
     * @param binder binds to an IP address, and releases the previous one
     * @return the result of the first binding
     */
    public static Future<?> bind(
            Vertx vertx, String host, Function<String, Future<?>> binder, BooleanSupplier isClosed) {
        if (host.contains(":") || IpAddress.parse(host).isPresent()) {
            return binder.apply(host);
        }
        ListenAddress address = new ListenAddress(vertx, host, binder, isClosed);
        return address.await(/* isFirst= */ true).compose(address::bindTo).onSuccess(bound -> address.follow());
    }

    private Future<String> await(boolean isFirst) {
        return worker.executeBlocking(this::ownAddresses, false).compose(own -> {
            if (!own.isEmpty()) {
                return Future.succeededFuture(own.get(0));
            }
            // RFC 6761 §6.4: such a name never appears.
            if (name.endsWith(".invalid") || System.nanoTime() - startNanos > WAIT_NANOS_MAX) {
                return Future.failedFuture(new UnknownHostException(name + " is not a name of this machine"));
            }
            if (isFirst) {
                LOG.warn("waits for the name {} to lead to this machine", name);
            }
            return vertx.timer(LOOKUP_MILLIS).compose(due -> await(/* isFirst= */ false));
        });
    }

    private Future<?> bindTo(String address) {
        bound = "";
        return binder.apply(address).onSuccess(done -> bound = address);
    }

    private void follow() {
        vertx.setTimer(
                LOOKUP_MILLIS,
                due -> worker.executeBlocking(this::ownAddresses, false)
                        .otherwise(List.of())
                        .onSuccess(own -> {
                            if (!isClosed.getAsBoolean()) {
                                moveTo(own).onComplete(done -> follow());
                            }
                        }));
    }

    private Future<?> moveTo(List<String> own) {
        if (own.isEmpty() || own.contains(bound)) {
            return Future.succeededFuture();
        }
        boolean isFirstTry = !bound.isEmpty();
        return bindTo(own.get(0))
                .onSuccess(done -> LOG.info("listens at {}, the new address of {}", bound, name))
                .onFailure(cause -> {
                    if (isFirstTry) {
                        LOG.warn(
                                "cannot listen at {}, the new address of {}, and keeps trying: {}",
                                own.get(0),
                                name,
                                cause.getMessage());
                    }
                });
    }

    private List<String> ownAddresses() {
        return SystemResolver.addresses(name).stream()
                .filter(ip -> SystemResolver.isOwn(ip) || (ip.isUnspecified() && bound.isEmpty()))
                .map(IpAddress::text)
                .toList();
    }
}
