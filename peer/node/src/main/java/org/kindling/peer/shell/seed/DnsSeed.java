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
import io.netty.resolver.dns.SequentialDnsServerAddressStreamProvider;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.net.NameResolver;
import org.kindling.protocol.identity.Endpoint;

/**
 * Queries DNS for peers; nothing is cached. Rationale: a seed that once listed only offline peers must not be used for
 * a day.
 *
 * <p>Each query has its own socket, over UDP and, if the answer is truncated, TCP.
 */
record DnsSeed(Vertx vertx, Context context, Optional<Endpoint> server, NameResolver names) {
    private static final long QUERY_MILLIS = 3_000;
    private static final int QUERIES_MAX = 8;

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    Future<Event.SeedAnswered> ask(Seed seed) {
        int colon = seed.name().indexOf(':');
        String name = colon < 0 ? seed.name() : seed.name().substring(0, colon);
        int port = colon < 0 ? 0 : Integer.parseInt(seed.name().substring(colon + 1));
        if (server.isPresent()) {
            return servers(server.get()).compose(servers -> query(seed, servers, name, port));
        }
        DnsServers machine = DnsServers.ofThisMachine();
        Future<Event.SeedAnswered> listed = vertx.executeBlocking(machine::read, false)
                .compose(servers -> vertx.executeBlocking(() -> machine.searched(name), false)
                        .compose(searched -> search(searched.iterator(), full -> query(seed, servers, full, port))));
        // The system also knows names that are not in DNS, such as those of multicast DNS.
        return port == 0
                ? listed
                : listed.recover(failure -> names.resolve(vertx, name)
                        .timeout(QUERY_MILLIS, TimeUnit.MILLISECONDS)
                        .map(addresses -> addresses.stream()
                                .map(address -> new Endpoint(address.getHostAddress(), port))
                                .toList())
                        .map(hints -> new Event.SeedAnswered(seed, hints, List.of(), ""))
                        .recover(unknown -> listed));
    }

    /** The answer for the first name that has records. A silent server ends the search. */
    private static Future<Event.SeedAnswered> search(
            Iterator<String> searched, Function<String, Future<Event.SeedAnswered>> query) {
        return query.apply(searched.next())
                .recover(cause -> searched.hasNext()
                                && cause instanceof SeedFailure failure
                                && failure.reason() != SourceReason.NO_ANSWER
                        ? search(searched, query)
                        : Future.failedFuture(cause));
    }

    private Future<DnsServerAddressStreamProvider> servers(Endpoint named) {
        return names.resolve(vertx, named.host())
                .recover(unknown -> Future.failedFuture(new SeedFailure(
                        SourceReason.UNKNOWN_NAME, "the DNS server " + named.host() + " is an unknown name")))
                .map(addresses -> new SequentialDnsServerAddressStreamProvider(addresses.stream()
                        .map(address -> new InetSocketAddress(address, named.port()))
                        .toList()));
    }

    private Future<Event.SeedAnswered> query(Seed seed, DnsServerAddressStreamProvider servers, String name, int port) {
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
        return new DnsQueries(loop, resolver, seed, name, port).ask().onComplete(answered -> resolver.close());
    }
}
