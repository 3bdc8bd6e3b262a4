package org.kindling.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** API clients that close the connection in the middle of a request. */
@Tag("processes")
final class AbortedRequestIT {
    @TempDir
    private Path directory;

    @Test
    void anAbortedRequestIsNoErrorOfThePeer() throws Exception {
        InJvm.ask(directory, "network", "create", "shop", "--out", "shop", "--json");
        try (Kindling peer = InJvm.start(directory, "peer", "--network", "shop", "--data", "p", "--json")) {
            URI api = URI.create(peer.ready().path("api").asText());
            String token = Files.readString(directory.resolve("p/api.token")).strip();
            for (int i = 0; i < 20; i++) {
                try (Socket socket = new Socket(api.getHost(), api.getPort())) {
                    socket.getOutputStream()
                            .write(("POST /v1/txs HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token
                                            + "\r\nContent-Type: application/json\r\nContent-Length: 100\r\n\r\n{\"tr")
                                    .getBytes(US_ASCII));
                }
            }
            resetWithinTheBody(api, token);
            Kindling.api(directory.resolve("p")).read("/v1/status");

            assertThat(peer.interrupt().err()).doesNotContain("ERROR");
        }
    }

    /** Resets the connection (RST) while the peer waits for the body, which it confirms with 100. */
    private static void resetWithinTheBody(URI api, String token) throws IOException {
        try (Socket socket = new Socket(api.getHost(), api.getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write(("POST /v1/txs HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token
                                    + "\r\nContent-Type: application/json\r\nExpect: 100-continue\r\n"
                                    + "Content-Length: 100\r\n\r\n")
                            .getBytes(US_ASCII));
            assertThat(new String(socket.getInputStream().readNBytes(12), US_ASCII))
                    .isEqualTo("HTTP/1.1 100");
            socket.setSoLinger(true, 0);
        }
    }
}
