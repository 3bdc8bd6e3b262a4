package org.kindling.peer.core.chain.entry;

import java.util.Iterator;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.internal.TopicTree;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;

/** The trees of the topics in the state, and the ids that their posts have used. */
public final class StoredTopics {
    private StoredTopics() {}

    /** Without the posts from before version 4 of the rules. */
    public static long size(StateView state, String topic) {
        return state.number(EntryKind.TOPIC.at(TopicTree.address(topic), 0));
    }

    /** Appends all posts but those whose ids are used. */
    public static void append(StateEditor state, Transaction transaction, PostBatch batch) {
        String topic = batch.topic();
        Bytes peaks = StoredBytes.read(state, peaks(topic));
        MountainRange tree = MountainRange.ofPeaks(
                size(state, topic),
                IntStream.range(0, peaks.size() / Hash.SIZE)
                        .mapToObj(i -> new Hash(peaks.slice(i * Hash.SIZE, (i + 1) * Hash.SIZE)))
                        .toList());
        if (tree.size() == 0 && !topic.equals(PostBatch.DIRECTORY)) {
            append(state, transaction, batch.listing());
        }
        long now = state.clockMillis();
        for (PostBatch.Entry post : batch.posts()) {
            Optional<Address> mark = post.id().map(id -> TopicTree.mark(topic, transaction.sender(), id));
            if (mark.isEmpty() || state.number(mark.get()) == 0) {
                mark.ifPresent(unused -> state.setNumber(unused, 1));
                tree = tree.append(TopicTree.leaf(transaction.sender(), transaction.id(), now, post));
            }
        }
        StoredBytes.write(
                state, peaks(topic), tree.peaks().stream().map(Hash::bytes).reduce(Bytes.EMPTY, Bytes::concat));
        Iterator<Long> words = TopicTree.words(tree.size(), tree.root()).iterator();
        TopicTree.entries(topic).forEach(entry -> state.setNumber(entry, words.next()));
    }

    /** The entries that a batch has written, given the state after its block. */
    public static Stream<Address> entries(StateView state, Address sender, PostBatch batch) {
        return Stream.concat(
                batch.posts().stream()
                        .flatMap(post -> post.id().stream())
                        .map(id -> TopicTree.mark(batch.topic(), sender, id)),
                Stream.of(batch.topic(), PostBatch.DIRECTORY)
                        .flatMap(topic -> Stream.concat(
                                TopicTree.entries(topic).stream(), StoredBytes.addresses(state, peaks(topic)))));
    }

    private static IntFunction<Address> peaks(String topic) {
        Address address = TopicTree.address(topic);
        return word -> EntryKind.TOPIC_PEAKS.at(address, word);
    }
}
