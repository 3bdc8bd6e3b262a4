package org.kindling.cli.topic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.internal.PostBatch;

final class PostLineFuzzTest {
    @Test
    void aLineHasATextOrData() {
        assertThat(parse("{\"id\":\"a\", \"data\": {\"n\": [1.50]}}", false))
                .isEqualTo(new PostBatch.Entry("{\"n\":[1.50]}", Optional.of("a")));
        assertThat(parse("{\"number\":3,\"text\":\"a\\nb\"}", false).text()).isEqualTo("a\nb");
        assertThat(parse("{\"id\":\"a\"}", true)).isEqualTo(new PostBatch.Entry("{\"id\":\"a\"}", Optional.empty()));
        for (String line : List.of("Swan", "[]", "null", "{}", "{\"text\":1}", "{\"data\":1,\"more\":2}")) {
            assertThatThrownBy(() -> parse(line, false)).as(line).hasMessageContaining("--lines");
        }
    }

    @Test
    void allOfUtf8IsReadAndNothingElse() {
        assertThat(parse("\uFEFF{\"text\":\"\uFFFD\uFEFF\"}", false).text()).isEqualTo("\uFFFD\uFEFF");
        assertThatThrownBy(() -> PostLine.parse(new byte[] {'M', (byte) 0xf6}, true))
                .hasMessageContaining("not UTF-8");
    }

    @Test
    void aRefusalNamesTheField() {
        assertThatThrownBy(() -> parse("{\"text\":\"a\",\"data\":1}", false)).hasMessageContaining("either");
        assertThatThrownBy(() -> parse("{\"text\":\"a\",\"ID\":\"b\"}", false)).hasMessageContaining("field \"ID\"");
        assertThatThrownBy(() -> parse("{\"text\":\"a\",\"id\":17}", false)).hasMessageContaining("field .id");
    }

    private static PostBatch.Entry parse(String line, boolean isPlain) {
        return PostLine.parse(line.getBytes(UTF_8), isPlain);
    }

    @Test
    void aDamagedLineIsAPostOrRefused() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            byte[] line = "{\"id\":\"a\",\"data\":{\"text\":[1,null]}}".getBytes(UTF_8);
            line[random.nextInt(line.length)] = line[random.nextInt(line.length)];
            anyLineIsAPostOrRefused(line);
        }
    }

    @FuzzTest(maxDuration = "60s")
    void anyLineIsAPostOrRefused(byte[] line) {
        try {
            PostBatch batch = new PostBatch("a", List.of(PostLine.parse(line, false)));
            assertThat(PostBatch.in(batch.payload())).contains(batch);
        } catch (IllegalArgumentException refused) {
            assertThat(refused).hasMessageMatching(".*(line|post).*");
        }
    }
}
