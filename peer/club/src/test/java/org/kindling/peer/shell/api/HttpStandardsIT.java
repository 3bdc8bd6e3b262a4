package org.kindling.peer.shell.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.http.ApiHttp;

/** What RFC 9110 promises to every HTTP client, for all paths of the API. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HttpStandardsIT {
    private ApiFixture peer;
    private final Map<String, Set<String>> methodsOfPaths = new TreeMap<>();

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        peer = ApiFixture.idle(directory);
        for (String operation : new ApiDescription(peer.get("/openapi.yaml").text()).operations()) {
            String[] methodAndPath = operation.split(" ", 2);
            methodsOfPaths
                    .computeIfAbsent(methodAndPath[1], path -> new TreeSet<>())
                    .add(methodAndPath[0]);
        }
    }

    @AfterAll
    void close() throws Exception {
        peer.close();
    }

    private static String example(String path) {
        return path.replaceAll("[{]\\w+[}]", "1");
    }

    @Test
    void headAnswersLikeGetWithoutABody() throws Exception {
        for (Map.Entry<String, Set<String>> path : methodsOfPaths.entrySet()) {
            if (!path.getValue().contains("GET") || path.getKey().equals("/v1/events")) {
                continue;
            }
            RawResponse get = peer.get(example(path.getKey()));
            RawResponse head = peer.request("HEAD", example(path.getKey())).send();

            assertThat(head.status()).as(path.getKey()).isEqualTo(get.status());
            assertThat(head.header("Content-Type")).as(path.getKey()).isEqualTo(get.header("Content-Type"));
            assertThat(head.headers()).as(path.getKey()).containsKey("Content-Length");
            assertThat(head.body()).as(path.getKey()).isEmpty();
        }
        RawResponse events = peer.request("HEAD", "/v1/events").send();
        assertThat(events.header("Content-Type")).isEqualTo("text/event-stream");
        assertThat(events.header("X-Accel-Buffering")).isEqualTo("no");
        assertThat(peer.server.routes().events().readers()).isZero();
    }

    @Test
    void everyPathNamesItsMethods() throws Exception {
        for (Map.Entry<String, Set<String>> path : methodsOfPaths.entrySet()) {
            Set<String> expected = new TreeSet<>(path.getValue());
            expected.add("OPTIONS");
            if (expected.contains("GET")) {
                expected.add("HEAD");
            }
            RawResponse options =
                    peer.request("OPTIONS", example(path.getKey())).send();
            assertThat(options.status()).as(path.getKey()).isEqualTo(204);
            assertThat(allowed(options)).as(path.getKey()).isEqualTo(expected);
            for (String method : List.of("GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "TRACE")) {
                if (expected.contains(method)) {
                    continue;
                }
                RawResponse refused =
                        peer.request(method, example(path.getKey())).send();
                assertThat(refused.status()).as(method + " " + path.getKey()).isEqualTo(405);
                assertThat(refused.header("Content-Type")).isEqualTo("application/problem+json");
                assertThat(allowed(refused)).as(path.getKey()).isEqualTo(expected);
            }
        }
        assertThat(peer.request("PUT", "/nothing").send().status()).isEqualTo(404);
    }

    private static Set<String> allowed(RawResponse response) {
        return new TreeSet<>(Arrays.asList(response.header("Allow").split(", ", -1)));
    }

    @Test
    void everyResponseHasADate() throws Exception {
        List<RawResponse> responses = List.of(
                peer.get("/livez"),
                peer.get("/nothing"),
                peer.request("PUT", "/livez").send(),
                peer.request("GET", "/livez").with("Host", "unknown.example").send(),
                peer.request("GET", "/livez")
                        .with("Cookie", "x".repeat(ApiHttp.HEADER_BYTES_MAX))
                        .send());

        assertThat(responses).extracting(RawResponse::status).containsExactly(200, 404, 405, 421, 431);
        for (RawResponse response : responses) {
            Instant date = ZonedDateTime.parse(response.header("Date"), DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant();
            assertThat(Duration.between(date, Instant.now()).abs()).isLessThan(Duration.ofHours(1));
        }
    }

    @Test
    void theSchemeOfTheTokenHasNoCase() throws Exception {
        for (String scheme : List.of("Bearer ", "bearer ", "BEARER  ")) {
            RawResponse response = peer.change("/v1/instructions/stop-mining")
                    .with("Authorization", scheme + peer.node.apiToken())
                    .body("{}".getBytes(UTF_8))
                    .send();
            assertThat(response.status()).as(scheme).isEqualTo(200);
        }
        for (Function<String, String> wrong : List.<Function<String, String>>of(
                token -> token,
                token -> "Basic " + token,
                token -> "Bearer" + token,
                token -> "Bearer " + token + "0")) {
            RawResponse response = peer.change("/v1/instructions/stop-mining")
                    .with("Authorization", wrong.apply(peer.node.apiToken()))
                    .send();
            assertThat(response.status()).isEqualTo(401);
        }
    }

    @Test
    void aClientThatExpects100ContinueGetsIt() throws Exception {
        RawResponse first = peer.change("/v1/instructions/stop-mining")
                .with("Expect", "100-continue")
                .body("{}".getBytes(UTF_8))
                .send();

        assertThat(first.status()).isEqualTo(100);
        assertThat(first.text()).startsWith("HTTP/1.1 200 OK");
    }

    @Test
    void longHeadersAreAcceptedUpToTheLimit() throws Exception {
        RawResponse cookies = peer.request("GET", "/livez")
                .with("Cookie", "session=" + "x".repeat(ApiHttp.HEADER_BYTES_MAX - 1_000))
                .send();
        RawResponse tooMany = peer.request("GET", "/livez")
                .with("Cookie", "session=" + "x".repeat(ApiHttp.HEADER_BYTES_MAX))
                .send();
        RawResponse longLine = peer.get("/livez?" + "x".repeat(ApiHttp.LINE_BYTES_MAX - 100));
        RawResponse tooLong = peer.get("/livez?" + "x".repeat(ApiHttp.LINE_BYTES_MAX));

        assertThat(cookies.status()).isEqualTo(200);
        assertThat(tooMany.status()).isEqualTo(431);
        assertThat(tooMany.json().getString("detail")).contains("at most " + ApiHttp.HEADER_BYTES_MAX + " bytes");
        assertThat(longLine.status()).isEqualTo(200);
        assertThat(tooLong.status()).isEqualTo(414);
        assertThat(tooLong.fault()).isEqualTo("line-too-long");
    }
}
