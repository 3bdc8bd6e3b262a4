package io.micronaut.http.client.netty;

import io.micronaut.buffer.netty.NettyByteBufferFactory;
import io.micronaut.core.bind.ArgumentBinder;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.bind.RequestBinderRegistry;
import io.micronaut.http.body.ContextlessMessageBodyHandlerRegistry;
import io.micronaut.http.client.HttpClient;
import io.micronaut.http.client.HttpClientConfiguration;
import io.micronaut.http.codec.MediaTypeCodecRegistry;
import io.micronaut.runtime.ApplicationConfiguration;
import io.netty.resolver.AddressResolverGroup;
import java.util.Optional;

/**
 * Creates a Micronaut HTTP client that resolves host names with a given resolver. Bodies are plain bytes; the
 * default JSON mapping would load several hundred classes.
 *
 * <p>Rationale for the package: the builder's method for this is not public, and the client's own resolver blocks all
 * requests while a DNS server is silent.
 */
public final class HttpClientWithResolver {
    private HttpClientWithResolver() {}

    /** The client closes the resolver with itself. */
    @SuppressWarnings("deprecation") // without a codec registry, the client creates one with a JSON mapper
    public static HttpClient open(HttpClientConfiguration configuration, AddressResolverGroup<?> resolver) {
        return DefaultHttpClient.builder()
                .configuration(configuration)
                .resolverGroup(resolver)
                .codecRegistry(MediaTypeCodecRegistry.of())
                .handlerRegistry(new ContextlessMessageBodyHandlerRegistry(
                        new ApplicationConfiguration(), NettyByteBufferFactory.DEFAULT))
                .requestBinderRegistry(new NoBinders())
                .build();
    }

    /** Only WebSocket clients bind arguments. */
    private static final class NoBinders implements RequestBinderRegistry {
        @Override
        public <T> Optional<ArgumentBinder<T, HttpRequest<?>>> findArgumentBinder(Argument<T> argument) {
            return Optional.empty();
        }
    }
}
