package org.kindling.peer.shell.seed;

import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.resolver.DefaultHostsFileEntriesResolver;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.netty.resolver.dns.NoopAuthoritativeDnsServerCache;
import io.netty.resolver.dns.NoopDnsCache;
import io.netty.resolver.dns.NoopDnsCnameCache;
import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.Optional;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.identity.Endpoint;

/**
 * Queries DNS for peers; nothing is cached. Rationale: a seed that once listed only offline peers must not be used for
 * a day.
 *
 * <p>Each query has its own socket, over UDP and, if the answer is truncated, TCP.
 */
record DnsSeed(Vertx vertx, Context context, Optional<Endpoint> server) {
    private static final long QUERY_MILLIS = 3_000;
    private static final int QUERIES_MAX = 8;

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    Future<Event.SeedAnswered> ask(Seed seed) {
        return vertx.executeBlocking(this::servers, false).compose(servers -> ask(seed, servers));
    }

    private DnsServerAddressStreamProvider servers() throws SeedFailure {
        return server.isPresent()
                ? new SingletonDnsServerAddressStreamProvider(
                        DnsServers.address(server.get().host(), server.get().port()))
                : DnsServers.ofThisMachine().read();
    }

    private Future<Event.SeedAnswered> ask(Seed seed, DnsServerAddressStreamProvider servers) {
        ContextInternal loop = (ContextInternal) context;
        DnsNameResolver resolver = new DnsNameResolverBuilder(loop.nettyEventLoop())
                .datagramChannelType(NioDatagramChannel.class)
                .socketChannelType(NioSocketChannel.class)
                .nameServerProvider(servers)
                .hostsFileEntriesResolver(new DefaultHostsFileEntriesResolver())
                .resolveCache(NoopDnsCache.INSTANCE)
                .cnameCache(NoopDnsCnameCache.INSTANCE)
                .authoritativeDnsServerCache(NoopAuthoritativeDnsServerCache.INSTANCE)
                .queryTimeoutMillis(QUERY_MILLIS)
                .maxQueriesPerResolve(QUERIES_MAX)
                .build();
        return new DnsQueries(loop, resolver, seed).ask().onComplete(answered -> resolver.close());
    }
}
