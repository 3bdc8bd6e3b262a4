package org.kindling.peer.shell.tracker;

import io.netty.resolver.AbstractAddressResolver;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.kindling.peer.shell.net.AddressRace;
import org.kindling.peer.shell.net.NameResolver;
import org.kindling.protocol.identity.Endpoint;

/**
 * Resolves host names for the HTTP client. If a name has several addresses, each is tried with a connection of its own,
 * and the first that accepts is the result.
 *
 * <p>Rationale: the client connects to one address only.
 */
final class ReachableAddress extends AddressResolverGroup<InetSocketAddress> {
    private final Vertx vertx;
    private final Context context;
    private final NameResolver names;
    private final NetClient client;

    ReachableAddress(Vertx vertx, NameResolver names) {
        this.vertx = vertx;
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        this.names = names;
        this.client = vertx.createNetClient();
    }

    Future<InetSocketAddress> of(Endpoint target) {
        return Future.future(found -> context.runOnContext(here -> names.resolve(vertx, target.host())
                .compose(addresses -> first(addresses, target.port()))
                .onComplete(found)));
    }

    private Future<InetSocketAddress> first(List<InetAddress> addresses, int port) {
        return addresses.size() == 1
                ? Future.succeededFuture(new InetSocketAddress(addresses.get(0), port))
                : AddressRace.run(
                        vertx,
                        AddressRace.TCP_DELAY_MILLIS,
                        addresses,
                        (address, answered) -> probe(new InetSocketAddress(address, port)),
                        late -> {});
    }

    private Future<InetSocketAddress> probe(InetSocketAddress address) {
        return client.connect(SocketAddress.inetSocketAddress(address))
                .compose(socket -> socket.close().map(address));
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
        return new AbstractAddressResolver<>(executor, InetSocketAddress.class) {
            @Override
            protected boolean doIsResolved(InetSocketAddress address) {
                return !address.isUnresolved();
            }

            @Override
            protected void doResolve(InetSocketAddress name, Promise<InetSocketAddress> found) {
                of(endpoint(name)).onSuccess(found::trySuccess).onFailure(found::tryFailure);
            }

            @Override
            protected void doResolveAll(InetSocketAddress name, Promise<List<InetSocketAddress>> found) {
                of(endpoint(name))
                        .onSuccess(address -> found.trySuccess(List.of(address)))
                        .onFailure(found::tryFailure);
            }
        };
    }

    /** The HTTP client keeps the brackets of an IPv6 address in a URL. */
    private static Endpoint endpoint(InetSocketAddress name) {
        Endpoint endpoint = new Endpoint(name.getHostString().replaceAll("[\\[\\]]", ""), name.getPort());
        return name.getHostString().endsWith(".") ? endpoint.absolute() : endpoint;
    }

    @Override
    public void close() {
        super.close();
        client.close();
    }
}
