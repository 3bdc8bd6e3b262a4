package org.kindling.tracker.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainAnnounceFuzzTest {
    private static final String QUERY = "info_hash=%01%ff&port=6881&compact=1";
    private static final String USUAL = "GET /announce?" + QUERY + " HTTP/1.1\r\nHost: tracker.example:6969\r\n"
            + "User-Agent: qBittorrent/5.0.0\r\nAccept-Encoding: gzip\r\nConnection: close\r\n\r\n";

    @FuzzTest(maxDuration = "60s")
    void theHttpServerReadsTheSameInWhatIsRecognised(byte[] received) {
        PlainAnnounce.query(new String(received, ISO_8859_1)).ifPresent(query -> {
            EmbeddedChannel server = new EmbeddedChannel(new HttpRequestDecoder());
            server.writeInbound(Unpooled.wrappedBuffer(received));
            HttpRequest request = server.readInbound();

            assertThat(request.decoderResult().isSuccess()).isTrue();
            assertThat(request.method()).isEqualTo(HttpMethod.GET);
            assertThat(request.uri()).isEqualTo("/announce?" + query);
            assertThat(HttpUtil.isKeepAlive(request)).isFalse();
            assertThat(server.inboundMessages()).containsExactly(LastHttpContent.EMPTY_LAST_CONTENT);
        });
    }

    @Test
    void soItDoesAfterRandomChanges() {
        SplittableRandom random = new SplittableRandom(45);
        String pool = " \t\r\n:#?%,a\0\u00ff";
        int recognised = 0;
        for (int run = 0; run < 5_000; run++) {
            int at = random.nextInt(USUAL.length());
            String changed = new StringBuilder(USUAL)
                    .replace(
                            at,
                            at + random.nextInt(3),
                            random.nextBoolean() ? "" : "" + pool.charAt(random.nextInt(pool.length())))
                    .toString();
            theHttpServerReadsTheSameInWhatIsRecognised(changed.getBytes(ISO_8859_1));
            recognised += PlainAnnounce.query(changed).isPresent() ? 1 : 0;
        }
        assertThat(recognised).isBetween(500, 4_500);
    }

    @Test
    void onlyTheWholeRequestIsRecognised() {
        assertThat(PlainAnnounce.query(USUAL)).contains(QUERY);
        assertThat(PlainAnnounce.query(USUAL + "GET")).isEmpty();
        for (int length = 0; length < USUAL.length(); length++) {
            assertThat(PlainAnnounce.query(USUAL.substring(0, length))).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Forwarded-For: 192.0.2.1", "Forwarded: for=192.0.2.1", "Content-Length: 5"})
    void aHeaderThatMattersIsLeftToTheServer(String header) {
        assertThat(PlainAnnounce.query(USUAL.replace("Accept-Encoding: gzip", header)))
                .isEmpty();
    }
}
