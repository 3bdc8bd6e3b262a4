package org.kindling.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class MetricsListenerIT {
    private final Vertx vertx = Vertx.vertx();
    private final MetricsListener listener = new MetricsListener(2);
    private final int port = listener.listen(vertx, "127.0.0.1", 0).await();

    private record Fixed(Future<String> metrics, Future<?> live, Future<Optional<String>> unready)
            implements Monitored {
        Fixed(String text, Optional<String> reason) {
            this(Future.succeededFuture(text), Future.succeededFuture(), Future.succeededFuture(reason));
        }
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private String ask(String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nHost: pod.example\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aProcessIsAliveAtOnceAndReadyWithAllItsServices() throws IOException {
        assertThat(ask("GET /livez")).startsWith("HTTP/1.1 200");
        listener.add(new Fixed("# TYPE a gauge\na{b=\"c\"} 1\n", Optional.empty()));
        assertThat(ask("GET /readyz")).startsWith("HTTP/1.1 503").contains("not-running");

        Monitored syncing = new Fixed("", Optional.of("syncing"));
        listener.add(syncing);
        assertThat(ask("GET /readyz")).startsWith("HTTP/1.1 503").contains("syncing");

        listener.remove(syncing);
        listener.add(new Fixed("# TYPE a gauge\na{b=\"c\"} 2\nd 3\n", Optional.empty()));
        assertThat(ask("HEAD /readyz")).startsWith("HTTP/1.1 200");
        assertThat(ask("GET /metrics")).endsWith("\r\n\r\n# TYPE a gauge\na{b=\"c\"} 1\nd 3\n");
    }

    @Test
    void nothingElseIsServedOrRevealed() throws IOException {
        listener.add(
                new Fixed(Future.failedFuture("secret"), Future.failedFuture("secret"), Future.failedFuture("secret")));
        assertThat(ask("GET /livez")).startsWith("HTTP/1.1 503").doesNotContain("secret");
        assertThat(ask("GET /v1/status")).startsWith("HTTP/1.1 404");
        assertThat(ask("POST /metrics")).startsWith("HTTP/1.1 405");
    }
}
