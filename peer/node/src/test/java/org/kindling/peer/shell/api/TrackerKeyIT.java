package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.api.ApiFixture.settle;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.identity.Capsule;

/** The personal key in the URL of a private BitTorrent tracker stays with the operator. */
@Tag("processes")
final class TrackerKeyIT {
    private static final String KEY = "5ecre7c0ffee5ecre7c0ffee";

    private final Vertx vertx = Vertx.vertx();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private HttpServer tracker;

    @BeforeEach
    void start() throws Exception {
        tracker = settle(vertx.createHttpServer()
                .requestHandler(request -> {
                    requests.add(request.uri());
                    String reason = "unknown key " + KEY;
                    String refusal = "d14:failure reason" + reason.length() + ":" + reason + "e";
                    String welcome =
                            "d8:intervali1800e5:peers0:15:warning message" + reason.length() + ":" + reason + "e";
                    request.response().end(request.path().startsWith("/announce.php") ? welcome : refusal);
                })
                .listen(0, "127.0.0.1"));
    }

    @AfterEach
    void stop() throws Exception {
        settle(tracker.close());
        settle(vertx.close());
    }

    @Test
    void itIsInNoInvitationStatusEventOrLogLine(@TempDir Path directory) throws Exception {
        String base = "http://127.0.0.1:" + tracker.actualPort();
        List<String> urls = List.of(
                base + "/" + KEY + "/announce", base + "/announce.php?passkey=" + KEY, base + "/announce/" + KEY);
        Queue<String> facts = new ConcurrentLinkedQueue<>();

        try (ApiFixture peer = ApiFixture.asking(directory, urls)) {
            peer.node.listen(fact -> facts.add(fact.description().toString()));
            peer.until(view -> view.neighbourhood().sources().stream()
                    .filter(source -> source.kind().equals("tracker"))
                    .noneMatch(source -> source.standing() == PeerView.Standing.WAITING));

            String discovery = peer.get("/v1/discovery").text();
            assertThat(requests).allMatch(uri -> uri.contains(KEY)).hasSizeGreaterThanOrEqualTo(urls.size());
            assertThat(discovery)
                    .contains(base + "/***/announce", base + "/announce.php?***", base + "/announce/***")
                    .contains("unknown key ***");
            assertThat(Stream.of("/v1/status", "/v1/capsule", "/metrics", "/").map(path -> text(peer, path)))
                    .noneMatch(text -> text.contains(KEY));
            assertThat(discovery).doesNotContain(KEY);
            assertThat(new String(peer.get("/v1/capsule/file").body(), StandardCharsets.ISO_8859_1))
                    .doesNotContain(KEY);
            assertThat(Capsule.parse(peer.get("/v1/capsule").json().getString("capsule"))
                            .trackers())
                    .isEmpty();
            assertThat(facts).noneMatch(fact -> fact.contains(KEY));
        }
    }

    private static String text(ApiFixture peer, String path) {
        try {
            return peer.get(path).text();
        } catch (Exception e) {
            throw new AssertionError(path, e);
        }
    }
}
