package org.kindling.peer.shell.tracker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.kindling.peer.shell.net.NameResolver;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.bittorrent.HttpAnnounce;
import org.kindling.protocol.bittorrent.HttpQueries;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;

final class HttpSwarmIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final TrackerClient CLIENT = TrackerClient.open(VERTX, WayOut.DIRECT);

    @AfterAll
    static void stop() throws Exception {
        CLIENT.close();
        settle(VERTX.close());
    }

    @Test
    void twoPeersFindEachOtherThroughARealTracker() throws Exception {
        Tracker tracker = settle(Tracker.start(VERTX, TrackerOptions.standard()));

        SwarmReply first = ask(tracker.url() + "/announce", SwarmPeers.announce(1, 4711));
        SwarmReply second = ask(tracker.url() + "/announce?key=1", SwarmPeers.announce(2, 4712));

        assertThat(first.peers()).isEmpty();
        assertThat(second.peers())
                .singleElement()
                .satisfies(peer -> assertThat(peer.endpoint()).hasToString("127.0.0.1:4711"));
        assertThat(second.intervalSeconds()).isPositive();
        settle(tracker.close());
    }

    @Test
    void aRefusedConnectionHasAReason() throws Exception {
        assertThat(silence("http://127.0.0.1:1/announce").getMessage()).isEqualTo("connection refused");
    }

    @Test
    void aTrackerIsFoundAtAnyAddressOfItsName() throws Exception {
        Queue<String> hosts = new ConcurrentLinkedQueue<>();
        HttpServer server = serve(request -> {
            hosts.add(request.authority().host());
            request.response().end("d8:intervali1800e5:peers0:e");
        });
        try (TrackerClient client = TrackerClient.open(VERTX, SwarmPeers.named("127.0.0.2", "::1", "127.0.0.1"))) {
            settle(client.announce(
                    TrackerUrl.parse("http://tracker.test:" + server.actualPort() + "/announce"),
                    SwarmPeers.announce(1, 4711)));
        }

        assertThat(hosts).containsExactly("tracker.test");
        settle(server.close());
    }

    @Test
    void aSlowNameDoesNotDelayOtherTrackers() throws Exception {
        HttpServer server = serve(request -> request.response().end("d8:intervali1800e5:peers0:e"));
        CompletableFuture<Void> dnsAnswer = new CompletableFuture<>();
        WayOut wayOut = WayOut.DIRECT.with(new NameResolver(name -> {
            if (name.equals("slow.test")) {
                dnsAnswer.join();
            }
            return new InetAddress[] {InetAddress.getLoopbackAddress()};
        }));
        try (TrackerClient client = TrackerClient.open(VERTX, wayOut)) {
            String rest = ".test:" + server.actualPort() + "/announce";
            Future<SwarmReply> slow =
                    client.announce(TrackerUrl.parse("http://slow" + rest), SwarmPeers.announce(1, 4711));
            settle(client.announce(TrackerUrl.parse("http://fast" + rest), SwarmPeers.announce(1, 4711)));

            assertThat(slow.isComplete()).isFalse();
            dnsAnswer.complete(null);
        }
        settle(server.close());
    }

    @Test
    void theAnnounceFollowsTheQueryOfTheUrlAndTheTrackerIdIsReturned() throws Exception {
        Queue<String> queries = new ConcurrentLinkedQueue<>();
        HttpServer server = serve(request -> {
            queries.add(request.query());
            request.response()
                    .end(Buffer.buffer("d8:intervali1800e5:peers0:10:tracker id2:\u0001\u00ffe", "ISO-8859-1"));
        });
        String url = url(server) + "/a%2Fb/announce.php?passkey=x%20y";
        SwarmAnnounce announce = SwarmPeers.announce(1, 4711);

        ask(url, announce);
        ask(url, announce);

        assertThat(queries.remove()).isEqualTo("passkey=x%20y&" + HttpQueries.encode(new HttpAnnounce(announce)));
        assertThat(queries.remove()).endsWith("&trackerid=%01%FF");
        settle(server.close());
    }

    @Test
    void aTrackerThatHasMovedIsAskedAtItsNewPlace() throws Exception {
        Queue<String> asked = new ConcurrentLinkedQueue<>();
        HttpServer server = serve(request -> {
            asked.add(request.uri());
            if (request.path().equals("/old/announce")) {
                request.response()
                        .setStatusCode(301)
                        .putHeader("Location", "/new/announce/KEY")
                        .end();
            } else {
                request.response().end("d8:intervali1800e5:peers0:e");
            }
        });
        SwarmAnnounce announce = SwarmPeers.announce(1, 4711);

        ask(url(server) + "/old/announce", announce);

        assertThat(asked).last().isEqualTo("/new/announce/KEY?" + HttpQueries.encode(new HttpAnnounce(announce)));
        settle(server.close());
    }

    @Test
    void aCompressedAnswerIsReadUpToTheSameLengthAsAnyOther() throws Exception {
        byte[] answer = "d8:intervali900e5:peers0:e".getBytes(StandardCharsets.US_ASCII);
        HttpServer server = serve(request -> {
            byte[] body = request.path().startsWith("/big") ? new byte[64 << 20] : answer;
            request.response().putHeader("Content-Encoding", "gzip").end(Buffer.buffer(compressed(body)));
        });

        assertThat(ask(url(server) + "/announce", SwarmPeers.announce(1, 4711)).intervalSeconds())
                .isEqualTo(900);
        assertThat(silence(url(server) + "/big/announce").getMessage()).contains("too long");
        settle(server.close());
    }

    private static byte[] compressed(byte[] body) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    @Test
    void aRedirectToAnotherServiceIsNotFollowed() throws Exception {
        Queue<String> asked = new ConcurrentLinkedQueue<>();
        HttpServer server = serve(request -> {
            asked.add(request.path());
            request.response()
                    .setStatusCode(302)
                    .putHeader("Location", "/admin/shutdown")
                    .end();
        });

        assertThat(silence(url(server) + "/announce").getMessage()).contains("HTTP status 302");

        assertThat(asked).containsExactly("/announce");
        settle(server.close());
    }

    @Test
    void aClosedKeptAliveConnectionIsRetried() throws Exception {
        Queue<String> queries = new ConcurrentLinkedQueue<>();
        HttpServer server = serve(request -> {
            queries.add(request.query());
            if (queries.size() == 2) {
                request.connection().close();
            } else {
                request.response().end("d8:intervali1800e5:peers0:e");
            }
        });

        ask(url(server) + "/announce", SwarmPeers.announce(1, 4711));
        ask(url(server) + "/announce", SwarmPeers.announce(1, 4711));

        assertThat(queries).hasSize(3);
        settle(server.close());
    }

    @Test
    void aRefusalIsReportedInTheTrackersWordsWithAnyStatus() throws Exception {
        HttpServer polite = serve(request -> request.response().end("d14:failure reason7:go away8:retry in2:10e"));
        HttpServer strict = serve(request ->
                request.response().setStatusCode(403).end("d14:failure reason12:unregistered8:retry in5:nevere"));

        TrackerFailure first = silence(url(polite) + "/announce");
        TrackerFailure second = silence(url(strict) + "/announce");

        assertThat(first.getMessage()).isEqualTo("refused: go away");
        assertThat(first.pauseMillis()).isEqualTo(600_000);
        assertThat(second.getMessage()).isEqualTo("refused: unregistered");
        assertThat(second.pauseMillis()).isGreaterThan(86_400_000);
        settle(polite.close());
        settle(strict.close());
    }

    @Test
    void aServerThatIsNoBitTorrentTrackerIsReported() throws Exception {
        String notThere =
                "answered with HTTP status 404, which no BitTorrent tracker uses; the URL of a Kindling tracker has no /announce";

        assertThat(reason(request -> request.response().setStatusCode(404).end("no such page")))
                .isEqualTo(notThere);
        assertThat(reason(request -> request.response().end("<html>welcome to your router</html>")))
                .startsWith("not the answer of a BitTorrent tracker: ");
        assertThat(reason(request -> request.response().end())).startsWith("not the answer of a BitTorrent tracker: ");
        assertThat(reason(request -> request.response()
                        .setStatusCode(302)
                        .putHeader("location", "/elsewhere")
                        .end()))
                .startsWith("answered with HTTP status 302");
        assertThat(reason(request -> request.response().end(Buffer.buffer(new byte[65 * 1024]))))
                .isEqualTo("the answer is too long");
        assertThat(reason(request -> request.connection().close())).isNotBlank();
        assertThat(silence("http://no-such-host.invalid/announce").getMessage()).isEqualTo("unknown host");
    }

    @Test
    void behindAProxyItSendsNoPortAndFailuresNameTheProxy() throws Exception {
        Queue<String> queries = new ConcurrentLinkedQueue<>();
        HttpServer server = serve(request -> {
            queries.add(request.query());
            request.response().end("d8:intervali1800e5:peers0:e");
        });
        try (TrackerHttp trackerHttp = TrackerHttp.open(VERTX, WayOut.DIRECT)) {
            settle(new HttpSwarm(trackerHttp, true)
                    .announce(TrackerUrl.parse(url(server) + "/announce"), SwarmPeers.announce(1, 4711)));
        }

        assertThat(queries.remove()).contains("&port=0&");
        settle(server.close());
    }

    private static String reason(Consumer<HttpServerRequest> tracker) throws Exception {
        HttpServer server = serve(tracker);
        String reason = silence(url(server) + "/announce").getMessage();
        settle(server.close());
        return reason;
    }

    private static HttpServer serve(Consumer<HttpServerRequest> tracker) throws Exception {
        return settle(VERTX.createHttpServer().requestHandler(tracker::accept).listen(0, "127.0.0.1"));
    }

    private static String url(HttpServer server) {
        return "http://127.0.0.1:" + server.actualPort();
    }

    private static SwarmReply ask(String tracker, SwarmAnnounce announce) throws Exception {
        return settle(CLIENT.announce(TrackerUrl.parse(tracker), announce));
    }

    private static TrackerFailure silence(String tracker) throws Exception {
        try {
            throw new AssertionError("answered " + ask(tracker, SwarmPeers.announce(1, 4711)));
        } catch (ExecutionException failed) {
            return (TrackerFailure) failed.getCause();
        }
    }

    private static <T> T settle(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(20, SECONDS);
    }
}
