package org.kindling.client.http.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.client.http.internal.HttpTransport.Response;

final class ResponseReaderTest {
    @Test
    void anAnswerIsReadExactlyAndOneThatIsCutAnywhereIsRefused() throws IOException {
        Random random = new Random(11);
        for (int i = 0; i < 500; i++) {
            byte[] body = new byte[random.nextInt(300)];
            random.nextBytes(body);
            int status = random.nextInt(400, 600);
            String answer = (random.nextBoolean() ? "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n" : "") + "HTTP/1.1 "
                    + status + " Any\r\nDate: now\r\n" + framed(new String(body, ISO_8859_1), random);
            InputStream in = stream(answer + "next");
            ResponseReader reader = new ResponseReader(in);

            Response response = reader.read();

            assertThat(response.status()).isEqualTo(status);
            assertThat(response.body()).isEqualTo(body);
            assertThat(reader.isLast()).isFalse();
            assertThat(in).hasContent("next");
            assertRefused(answer.substring(0, random.nextInt(answer.length())));
        }
    }

    private static String framed(String body, Random random) {
        if (random.nextBoolean()) {
            return "Content-LENGTH:  " + body.length() + "\r\n\r\n" + body;
        }
        StringBuilder chunks = new StringBuilder("Transfer-Encoding: Chunked\r\n\r\n");
        for (int from = 0; from < body.length(); ) {
            int size = 1 + random.nextInt(body.length() - from);
            chunks.append(Integer.toHexString(size)).append(random.nextBoolean() ? ";a=b\r\n" : "\r\n");
            chunks.append(body, from, from + size).append("\r\n");
            from += size;
        }
        return chunks + (random.nextBoolean() ? "0\r\nTrailer: 1\r\n\r\n" : "0\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\n\r\n{}",
                "HTTP/1.0 200 OK\r\nContent-Length: 2\r\n\r\n{}",
                "HTTP/1.1 200 OK\r\nConnection: Close\r\nContent-Length: 2\r\n\r\n{}"
            })
    void aServerCanEndTheConnection(String answer) throws IOException {
        ResponseReader reader = new ResponseReader(stream(answer));

        assertThat(reader.read().body()).asString(ISO_8859_1).isEqualTo("{}");
        assertThat(reader.isLast()).isTrue();
    }

    @Test
    void anAnswerWithoutContentEndsWithItsHeaders() throws IOException {
        ResponseReader reader = new ResponseReader(stream("HTTP/1.1 204 No Content\r\n\r\nnext"));

        assertThat(reader.read().body()).isEmpty();
        assertThat(reader.isLast()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SSH-2.0-OpenSSH\r\n\r\n",
                "HTTP/1.1 OK.\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nab\r\n0\r\n\r\n"
            })
    void whatIsNotHttpIsRefused(String answer) {
        assertRefused(answer);
    }

    @Test
    void whatIsTooLongIsRefusedBeforeItIsRead() {
        for (String answer : new String[] {
            "HTTP/1.1 200 OK\r\n" + "A: b\r\n".repeat(ResponseReader.HEAD_BYTES_MAX),
            "HTTP/1.1 200 OK\r\nContent-Length: " + (HttpTransport.ANSWER_BYTES_MAX + 1) + "\r\n\r\n",
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n7fffffff\r\n"
        }) {
            assertThatExceptionOfType(IOException.class)
                    .isThrownBy(new ResponseReader(stream(answer))::read)
                    .withMessageContaining("longer than");
        }
    }

    private static void assertRefused(String answer) {
        assertThatExceptionOfType(IOException.class).as(answer).isThrownBy(new ResponseReader(stream(answer))::read);
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
    }
}
