package org.kindling.peer.shell.api.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.api.ApiFixture.settle;

import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.peer.shell.api.ApiServer;
import org.kindling.peer.shell.api.RawRequest;
import org.kindling.peer.shell.api.RawResponse;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;

/** A route that needs the index answers completely or with 503. */
final class IncompleteIndexIT {
    @Test
    void routesAreUnavailableUntilTheIndexHasCaughtUpAndTheClientWaits(@TempDir Path directory) throws Exception {
        try (ApiFixture peer = ApiFixture.validating(directory)) {
            peer.until(view -> view.head().height().value() >= 2);
            Hash first = settle(peer.node.ask(
                    view -> view.headerAt(Height.of(1)).orElseThrow().id()));
            AtomicInteger setbacks = new AtomicInteger(Integer.MAX_VALUE);
            ApiServer server = peer.serve(setBack(peer.node, first, setbacks));
            String address = ApiFixture.POOR.text(peer.spec.addressPrefix());
            String history = "/v1/accounts/" + address + "/history";

            for (String path : List.of(history, "/v1/members", "/v1/stakes/" + address + "/" + Hash.ZERO.hex())) {
                RawResponse answer = new RawRequest(URI.create(server.url()), "GET", path).send();

                assertThat(answer.status()).as(path).isEqualTo(503);
                assertThat(answer.header("Retry-After")).isEqualTo("1");
                assertThat(answer.json().getString("reason")).isEqualTo("indexing");
                assertThat(answer.json().getLong("height")).isEqualTo(1);
            }
            setbacks.set(2);
            assertThat(new ApiClient(server.url(), "")
                            .read(history)
                            .path("indexedTo")
                            .asLong())
                    .isGreaterThan(1);
        }
    }

    /** The same peer, whose index is moved back to this block before each of so many queries. */
    private static PeerAccess setBack(PeerAccess peer, Hash block, AtomicInteger times) {
        Class<?>[] type = {PeerAccess.class};
        return (PeerAccess) Proxy.newProxyInstance(type[0].getClassLoader(), type, (proxy, method, arguments) -> {
            if (!method.getName().equals("askIndex") || times.getAndDecrement() <= 0) {
                return method.invoke(peer, arguments);
            }
            @SuppressWarnings("unchecked")
            Function<Index, Object> query = (Function<Index, Object>) arguments[0];
            return behind(peer, block, query);
        });
    }

    private static Future<Object> behind(PeerAccess peer, Hash block, Function<Index, Object> query) {
        return peer.askIndex(index -> {
            index.follow(block, Integer.MAX_VALUE);
            return query.apply(index);
        });
    }
}
