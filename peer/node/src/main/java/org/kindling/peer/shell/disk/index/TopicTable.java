package org.kindling.peer.shell.disk.index;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.internal.TopicTree;
import org.kindling.protocol.internal.TopicTree.Span;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;
import org.mapdb.BTreeMap;
import org.mapdb.DB;
import org.mapdb.Serializer;

/**
 * Numbers the posts of the indexed chain, and keeps their trees. The first byte of a key tells its kind:
 * <ul>
 * <li>the name of a topic, 0, the number of the last post of a batch (8) → its {@link Row}
 * <li>{@link #NODE}, the address of a topic, a span (16) → its hash; written with its last leaf
 * <li>{@link #MARK} or {@link #EARLIER_MARK}, the entry of a used id → nothing, or the id of its transaction
 * <li>{@link #UNDO}, a height (8) → the keys of the rows and marks of that block, each after its length (1)
 * </ul>
 */
final class TopicTable {
    private static final byte UNDO = 0;
    private static final byte NODE = 1;
    private static final byte MARK = 2;
    private static final byte EARLIER_MARK = 3;

    /** Smaller nodes are computed from the leaves. */
    private static final int NODE_LEAVES_MIN = 32;

    private final BTreeMap<byte[], byte[]> table;
    private final ByteArrayOutputStream undo = new ByteArrayOutputStream();
    private @Nullable Row latest;

    /**
     * The numbered posts of one transaction.
     *
     * @param value height (8), index (4), earlier posts so far (8); for each post its place in the batch (1) and leaf
     */
    record Row(String topic, long last, Bytes value) {
        private static final int HEAD_BYTES = 20;
        private static final int POST_BYTES = 1 + Hash.SIZE;

        ChainPosition position() {
            return new ChainPosition(Height.of(value.longAt(0)), value.intAt(Long.BYTES));
        }

        long earlier() {
            return value.longAt(HEAD_BYTES - Long.BYTES);
        }

        long first() {
            return last + 1 - (value.size() - HEAD_BYTES) / POST_BYTES;
        }

        int place(long number) {
            return Byte.toUnsignedInt(value.at(offset(number)));
        }

        Hash leaf(long number) {
            return new Hash(value.slice(offset(number) + 1, offset(number + 1)));
        }

        private int offset(long number) {
            return HEAD_BYTES + Math.toIntExact(number - first()) * POST_BYTES;
        }
    }

    TopicTable(DB file) {
        table = file.treeMap("topics", Serializer.BYTE_ARRAY_DELTA, Serializer.BYTE_ARRAY)
                .valuesOutsideNodesEnable()
                .createOrOpen();
    }

    void add(NetworkSpec spec, Block block) {
        for (int index = 0; index < block.transactions().size(); index++) {
            Optional<PostBatch> batch =
                    PostBatch.in(block.transactions().get(index).body().payload());
            if (batch.isPresent()) {
                add(block, index, ActiveRules.clockAt(spec, block.header().timeMillis()), batch.get());
            }
        }
        if (undo.size() > 0) {
            table.put(key(Bytes.of(UNDO), block.height().value()), undo.toByteArray());
            undo.reset();
        }
    }

    private void add(Block block, int index, long timeMillis, PostBatch batch) {
        String topic = batch.topic();
        Transaction transaction = block.transactions().get(index);
        boolean isInTree = Feature.TOPICS.isIn(block.header().version());
        Optional<Row> before = below(topic, Long.MAX_VALUE);
        long count = before.map(Row::last).orElse(0L);
        ByteBuffer posts = ByteBuffer.allocate(batch.posts().size() * Row.POST_BYTES);
        for (int place = 0; place < batch.posts().size(); place++) {
            PostBatch.Entry post = batch.posts().get(place);
            if (post.id().isEmpty()
                    || putNew(
                            markKey(
                                    isInTree ? MARK : EARLIER_MARK,
                                    topic,
                                    transaction.sender(),
                                    post.id().get()),
                            isInTree ? new byte[0] : transaction.id().toArray())) {
                posts.put((byte) place)
                        .put(TopicTree.leaf(transaction.sender(), transaction.id(), timeMillis, post)
                                .toArray());
            }
        }
        long last = count + posts.position() / Row.POST_BYTES;
        if (last == count) {
            return;
        }
        long earlier = isInTree ? before.map(Row::earlier).orElse(0L) : last;
        ByteBuffer row = ByteBuffer.allocate(Row.HEAD_BYTES + posts.position());
        row.putLong(block.height().value()).putInt(index).putLong(earlier).put(posts.flip());
        Check.invariant(putNew(key(rows(topic), last), row.array()), "a post has a used number");
        for (long size = Math.max(0, count - earlier) + 1; size <= last - earlier; size++) {
            for (long leaves = NODE_LEAVES_MIN; size % leaves == 0; leaves *= 2) {
                Span span = new Span(size - leaves, size);
                table.put(
                        nodeKey(topic, span),
                        span.joined(part -> node(topic, earlier, part)).toArray());
            }
        }
        if (count == earlier && !topic.equals(PostBatch.DIRECTORY)) {
            add(block, index, timeMillis, batch.listing());
        }
    }

    /** @return false, without any change, if the key has a value */
    private boolean putNew(byte[] key, byte[] value) {
        if (table.containsKey(key)) {
            return false;
        }
        table.put(key, value);
        undo.write(key.length);
        undo.writeBytes(key);
        return true;
    }

    /** Removes the posts of the last block. */
    void remove(long height) {
        latest = null;
        byte[] keys = table.remove(key(Bytes.of(UNDO), height));
        for (int at = 0; keys != null && at < keys.length; at += 1 + keys[at]) {
            table.remove(Arrays.copyOfRange(keys, at + 1, at + 1 + keys[at]));
        }
    }

    /** The last row of a topic that ends below a number. */
    Optional<Row> below(String topic, long number) {
        return row(table.lowerEntry(key(rows(topic), number)))
                .filter(row -> row.topic().equals(topic));
    }

    /** The row with a post that exists. */
    Row with(String topic, long number) {
        if (latest == null || !latest.topic().equals(topic) || number < latest.first() || number > latest.last()) {
            latest = row(table.ceilingEntry(key(rows(topic), number))).orElseThrow();
        }
        return latest;
    }

    /** @param topic empty for the first one */
    Optional<String> topicAfter(String topic) {
        return row(table.ceilingEntry(key(rows(topic.isEmpty() ? " " : topic), Long.MAX_VALUE)))
                .map(Row::topic);
    }

    /** The transaction that has used an id before version 4 of the rules. */
    Optional<Hash> earlierUse(String topic, Address sender, String id) {
        return Optional.ofNullable(table.get(markKey(EARLIER_MARK, topic, sender, id)))
                .map(Hash::of);
    }

    Hash node(String topic, long earlier, Span span) {
        if (span.size() == 1) {
            return MountainRange.leafHash(with(topic, earlier + span.until()).leaf(earlier + span.until()));
        }
        return span.size() >= NODE_LEAVES_MIN && Long.bitCount(span.size()) == 1
                ? Hash.of(Objects.requireNonNull(table.get(nodeKey(topic, span)), "a node of a topic is missing"))
                : span.joined(part -> node(topic, earlier, part));
    }

    private static Optional<Row> row(Map.@Nullable Entry<byte[], byte[]> entry) {
        if (entry == null || entry.getKey()[0] <= EARLIER_MARK) {
            return Optional.empty();
        }
        int end = entry.getKey().length - Long.BYTES;
        return Optional.of(new Row(
                new String(entry.getKey(), 0, end - 1, US_ASCII),
                Bytes.wrap(entry.getKey()).longAt(end),
                Bytes.wrap(entry.getValue())));
    }

    private static Bytes rows(String topic) {
        return Bytes.wrap((topic + "\0").getBytes(US_ASCII));
    }

    private static byte[] markKey(byte kind, String topic, Address sender, String id) {
        return Bytes.of(kind).concat(TopicTree.mark(topic, sender, id).bytes()).toArray();
    }

    private static byte[] nodeKey(String topic, Span span) {
        return key(Bytes.of(NODE).concat(TopicTree.address(topic).bytes()), span.until(), span.size());
    }

    private static byte[] key(Bytes start, long... numbers) {
        ByteBuffer key =
                ByteBuffer.allocate(start.size() + numbers.length * Long.BYTES).put(start.toArray());
        key.asLongBuffer().put(numbers);
        return key.array();
    }
}
