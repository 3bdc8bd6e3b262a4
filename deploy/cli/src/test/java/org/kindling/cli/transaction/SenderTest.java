package org.kindling.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.client.PeerClient;

final class SenderTest {
    @ParameterizedTest
    @CsvSource({"503, history-missing, true", "503, indexing, true", "503, unavailable, false"})
    void aChildPaysWhileItsPeerLacksTheHistory(int status, String reason, boolean pays) throws IOException {
        byte[] problem = """
                {"type": "about:blank", "title": "No", "status": %s, "detail": "not now", "reason": "%s"}
                """.formatted(status, reason).getBytes(StandardCharsets.UTF_8);
        HttpServer peer = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        peer.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, problem.length);
            exchange.getResponseBody().write(problem);
            exchange.close();
        });
        peer.start();
        try {
            PeerClient client =
                    PeerClient.of("http://127.0.0.1:" + peer.getAddress().getPort());

            Throwable refusal = catchThrowable(() -> Sender.checkParent(client, warning -> {}));

            assertThat(refusal == null).as("%s", refusal).isEqualTo(pays);
        } finally {
            peer.stop(0);
        }
    }
}
