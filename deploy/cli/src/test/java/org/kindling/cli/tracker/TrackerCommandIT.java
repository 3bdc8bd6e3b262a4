package org.kindling.cli.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.InJvm;
import org.kindling.cli.Kindling;

class TrackerCommandIT {
    @TempDir
    private Path directory;

    private JsonNode said(String... more) throws Exception {
        String[] line = new String[more.length + 4];
        System.arraycopy(new String[] {"tracker", "--listen", "127.0.0.1:0", "--json"}, 0, line, 0, 4);
        System.arraycopy(more, 0, line, 4, more.length);
        try (Kindling tracker = InJvm.start(directory, line)) {
            return tracker.ready();
        }
    }

    @Test
    void theFirstForwardedHeaderOfAnUntrustedLocalProxyIsAnsweredWithTheOptionInTheLog() throws Exception {
        try (Kindling tracker = InJvm.start(directory, "tracker", "--listen", "127.0.0.1:0", "--json")) {
            URI announce = URI.create(tracker.ready().path("tracker").asText() + "/announce?port=7000&left=1&info_hash="
                    + "h".repeat(20) + "&peer_id=" + "p".repeat(20));
            HttpRequest forwarded = HttpRequest.newBuilder(announce)
                    .header("X-Forwarded-For", "203.0.113.7")
                    .build();
            HttpClient client = HttpClient.newHttpClient();

            client.send(forwarded, BodyHandlers.discarding());
            client.send(forwarded, BodyHandlers.discarding());

            assertThat(tracker.story()).containsOnlyOnce("add --trusted-proxy 127.0.0.1");
        }
    }

    @Test
    void trackerPrintsItsUdpUrlUnlessUdpIsDisabled() throws Exception {
        JsonNode both = said();
        JsonNode withoutUdp = said("--no-udp");

        assertThat(both.path("tracker").asText()).startsWith("http://127.0.0.1:");
        assertThat(both.path("udp").asText()).startsWith("udp://127.0.0.1:");
        assertThat(withoutUdp.has("udp")).isFalse();
    }
}
