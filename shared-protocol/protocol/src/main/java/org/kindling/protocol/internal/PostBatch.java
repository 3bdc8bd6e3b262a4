package org.kindling.protocol.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.ledger.Payload;

/** Posts to one topic, as the content of an inscription, which all releases accept; see theory.md. */
public record PostBatch(String topic, List<Entry> posts) {
    /** The topic to which the rules append the name of each other one. No transaction can name it. */
    public static final String DIRECTORY = "_topics";

    public static final int POSTS_MAX = 256;
    public static final int TEXT_BYTES_MAX = 16 << 10;

    /** What a payment to a new address, which takes one entry of the state, adds to a transaction. */
    private static final int BYTES_PER_ENTRY = 27;

    /** A new topic takes eight entries beside its peaks; the rest of the transaction pays for five. */
    private static final int TOPIC_ENTRIES = 3;

    private static final int PEAK_ENTRIES = 6;

    /** No post begins with it. */
    private static final byte FILLER = (byte) 0xff;

    private static final Bytes PREFIX = Bytes.wrap("kindling/post".getBytes(UTF_8));
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");
    private static final Pattern ID = Pattern.compile("[!-~]{1,128}");

    /** One post. */
    public record Entry(String text, Optional<String> id) {
        public Entry {
            byte[] bytes = text.getBytes(UTF_8);
            Check.argument(
                    bytes.length <= TEXT_BYTES_MAX,
                    "a post has at most %s bytes, not %s; share the content as a file, and post its id",
                    TEXT_BYTES_MAX,
                    bytes.length);
            Check.argument(new String(bytes, UTF_8).equals(text), "a post is Unicode text, without lone surrogates");
            Check.argument(
                    id.isEmpty() || ID.matcher(id.get()).matches(),
                    "the id of a post has 1 to 128 ASCII letters, digits or signs, and no blank");
        }

        public byte[] encoded() {
            byte[] name = id.orElse("").getBytes(UTF_8);
            byte[] bytes = text.getBytes(UTF_8);
            return ByteBuffer.allocate(1 + name.length + Short.BYTES + bytes.length)
                    .put((byte) name.length)
                    .put(name)
                    .putShort((short) bytes.length)
                    .put(bytes)
                    .array();
        }
    }

    public PostBatch {
        Check.argument(!posts.isEmpty() && posts.size() <= POSTS_MAX, "a batch has 1 to %s posts", POSTS_MAX);
        posts = List.copyOf(posts);
    }

    /** Returns the name if a transaction can post to it. */
    public static String requireName(String topic) {
        Check.argument(
                NAME.matcher(topic).matches(),
                "the name of a topic has 1 to 64 of a-z, 0-9, '.', '_' and '-', and begins with a letter or digit");
        return topic;
    }

    /** What the {@link #DIRECTORY} gets if this is the first batch of its topic. */
    public PostBatch listing() {
        return new PostBatch(DIRECTORY, List.of(new Entry(topic, Optional.empty())));
    }

    public Payload.Inscription payload() {
        byte[] name = requireName(topic).getBytes(UTF_8);
        List<byte[]> parts = posts.stream().map(Entry::encoded).toList();
        int postBytes = parts.stream().mapToInt(part -> part.length).sum();
        ByteBuffer out = ByteBuffer.allocate(Math.max(bytesMin(), PREFIX.size() + 1 + name.length + postBytes));
        out.put(PREFIX.toArray()).put((byte) name.length).put(name);
        parts.forEach(out::put);
        Arrays.fill(out.array(), out.position(), out.limit(), FILLER);
        return new Payload.Inscription(Bytes.wrap(out.array()));
    }

    /** Empty unless the payload is exactly the encoding of a batch. */
    public static Optional<PostBatch> in(Payload payload) {
        if (!(payload instanceof Payload.Inscription inscription)
                || !inscription.content().startsWith(PREFIX)) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(inscription.content().toArray()).position(PREFIX.size());
        try {
            String topic = text(in, Byte.toUnsignedInt(in.get()));
            List<Entry> posts = new ArrayList<>();
            while (in.hasRemaining() && in.get(in.position()) != FILLER && posts.size() < POSTS_MAX) {
                int length = Byte.toUnsignedInt(in.get());
                Optional<String> id = Optional.of(text(in, length)).filter(any -> length > 0);
                posts.add(new Entry(text(in, Short.toUnsignedInt(in.getShort())), id));
            }
            return Optional.of(new PostBatch(topic, posts))
                    .filter(batch -> batch.payload().equals(inscription));
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Pays for the most entries that the batch can add to any state, so no other member can change its price. */
    private int bytesMin() {
        int ids = (int) posts.stream().filter(post -> post.id().isPresent()).count();
        int peaks = Integer.SIZE - Integer.numberOfLeadingZeros(posts.size());
        return BYTES_PER_ENTRY * (TOPIC_ENTRIES + PEAK_ENTRIES * peaks + ids);
    }

    private static String text(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }
}
