package org.kindling.protocol.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Address;

/** The {@link MountainRange} over the posts of a topic: its leaves, its entries in the state, and proofs of pages. */
public final class TopicTree {
    private static final int WORD_BYTES = 6;
    private static final int WORDS = 7;

    /** The leaves from one place, counted from 0, to before another. */
    public record Span(long from, long until) {
        public long size() {
            return until - from;
        }

        /** The node above the nodes of its two parts, the left one first (RFC 9162 §2.1.1). */
        public Hash joined(Function<Span, Hash> node) {
            long split = from + Long.highestOneBit(size() - 1);
            return MountainRange.join(node.apply(new Span(from, split)), node.apply(new Span(split, until)));
        }
    }

    private TopicTree() {}

    public static Address address(String topic) {
        return new Address(Hash.tagged(Domain.TOPIC, new byte[] {0}, topic.getBytes(UTF_8))
                .bytes()
                .slice(0, Address.SIZE));
    }

    /** @param timeMillis the clock of the state */
    public static Hash leaf(Address sender, Hash transaction, long timeMillis, PostBatch.Entry post) {
        byte[] id = post.id().orElse("").getBytes(UTF_8);
        byte[] numbers = ByteBuffer.allocate(Long.BYTES + 1)
                .putLong(timeMillis)
                .put((byte) id.length)
                .array();
        return Hash.tagged(
                Domain.TOPIC,
                new byte[] {1},
                sender.bytes().toArray(),
                transaction.toArray(),
                numbers,
                id,
                post.text().getBytes(UTF_8));
    }

    /** The entry that notes the use of an id. */
    public static Address mark(String topic, Address sender, String id) {
        return EntryKind.POSTED.at(
                sender, Hash.tagged(Domain.TOPIC, new byte[] {2}, (topic + " " + id).getBytes(UTF_8)));
    }

    /** The entries with the {@link #words}. */
    public static List<Address> entries(String topic) {
        Address address = address(topic);
        return IntStream.range(0, WORDS)
                .mapToObj(word -> EntryKind.TOPIC.at(address, word))
                .toList();
    }

    /**
     * The number of posts, then the root in pieces of six bytes, each plus 1. Rationale: the proof of an absent entry
     * would show a foreign one, which private debts forbid.
     */
    public static List<Long> words(long size, Hash root) {
        List<Long> words = new ArrayList<>(List.of(size));
        for (int from = 0; from < Hash.SIZE; from += WORD_BYTES) {
            words.add(1
                    + Long.parseLong(
                            root.bytes()
                                    .slice(from, Math.min(Hash.SIZE, from + WORD_BYTES))
                                    .hex(),
                            16));
        }
        return words;
    }

    /**
     * The root of a tree that has these leaves from a place on.
     *
     * @param outside gives the largest nodes that have none of them, from left to right: the path of the page
     */
    public static Hash root(Span tree, long from, List<Hash> leaves, Function<Span, Hash> outside) {
        if (tree.until() <= from || tree.from() >= from + leaves.size()) {
            return outside.apply(tree);
        }
        return tree.size() == 1
                ? MountainRange.leafHash(leaves.get(Math.toIntExact(tree.from() - from)))
                : tree.joined(part -> root(part, from, leaves, outside));
    }
}
