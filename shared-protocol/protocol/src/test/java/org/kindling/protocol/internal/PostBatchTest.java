package org.kindling.protocol.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;

final class PostBatchTest {
    private static final PostBatch BATCH = new PostBatch(
            "boats",
            List.of(
                    new PostBatch.Entry("Swan", Optional.empty()),
                    new PostBatch.Entry("Möwe", Optional.of("a-1")),
                    new PostBatch.Entry("", Optional.empty())));

    @Test
    void aBatchHasItsStoredEncodingTreeAndEntries() throws IOException {
        Address sender = new Address(Bytes.fromHex("01".repeat(20)));
        Hash transaction = new Hash(Bytes.fromHex("02".repeat(32)));
        List<Hash> leaves = BATCH.posts().stream()
                .map(post -> TopicTree.leaf(sender, transaction, 1_800_000_000_000L, post))
                .toList();
        Iterator<String> path = vector("path").iterator();

        Hash root = TopicTree.root(
                new TopicTree.Span(0, 3), 1, leaves.subList(1, 2), any -> new Hash(Bytes.fromHex(path.next())));

        assertThat(vector("batch")).containsExactly(BATCH.payload().content().hex());
        assertThat(PostBatch.in(BATCH.payload())).contains(BATCH);
        assertThat(leaves).map(Hash::hex).isEqualTo(vector("leaves"));
        assertThat(TopicTree.words(3, root)).map(Object::toString).isEqualTo(vector("words"));
        assertThat(TopicTree.entries("boats")).map(entry -> entry.bytes().hex()).isEqualTo(vector("entries"));
        assertThat(vector("mark"))
                .containsExactly(TopicTree.mark("boats", sender, "a-1").bytes().hex());
    }

    @Test
    void whatIsNoExactBatchHasNoPosts() {
        String empty = "\0\0\0";
        assertThat(decode(filled("\1a" + empty.repeat(256), 1_539).getBytes(ISO_8859_1)))
                .isPresent();
        assertThat(decode(filled("\1a" + empty, 243).getBytes(ISO_8859_1))).isPresent();
        assertThat(List.of(
                        "",
                        "\1a",
                        "\1a" + empty,
                        filled("\1a" + empty, 242),
                        filled("\1a" + empty, 244),
                        filled("\1a" + empty, 242) + "\0",
                        filled("\1a", 81),
                        filled("\1A" + empty, 243),
                        filled("\7_topics" + empty, 243),
                        filled("\1a" + empty + "\0", 243),
                        filled("\1a" + empty.repeat(257), 1_539),
                        filled("\1a\0\0\1\377", 243),
                        filled("\1a\1 \0\0", 270),
                        "\1a\0\100\1" + "x".repeat(16_385)))
                .allSatisfy(
                        rest -> assertThat(decode(rest.getBytes(ISO_8859_1))).isEmpty());
    }

    @Test
    void otherBytesAreNeverTheSameBatch() {
        Random random = new Random(1);
        Bytes content = BATCH.payload().content();
        for (int i = 0; i < 2_000; i++) {
            byte[] changed = content.toArray();
            changed[random.nextInt(changed.length)] ^= (byte) (1 + random.nextInt(255));

            assertThat(PostBatch.in(new Payload.Inscription(Bytes.wrap(changed))))
                    .isNotEqualTo(Optional.of(BATCH));
        }
    }

    private static String filled(String afterPrefix, int bytes) {
        return afterPrefix + "\377".repeat(bytes - "kindling/post".length() - afterPrefix.length());
    }

    static Optional<PostBatch> decode(byte[] afterPrefix) {
        return PostBatch.in(new Payload.Inscription(
                Bytes.wrap("kindling/post".getBytes(UTF_8)).concat(Bytes.wrap(afterPrefix))));
    }

    private static List<String> vector(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(PostBatchTest.class.getResourceAsStream("/vectors/topics.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .flatMap(line -> Stream.of(line.split(" ", -1)).skip(1))
                    .toList();
        }
    }
}
