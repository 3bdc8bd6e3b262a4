package org.kindling.client.topic.internal;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.api.topic.FinalPost;
import org.kindling.api.topic.PostsAnswer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.internal.TopicTree;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.proof.Inclusion;

/**
 * Decides whether an untrusted page has the posts that follow a number. Pure.
 *
 * @param words the proven {@link TopicTree#words}
 * @param proven the final transactions among those that the page {@link #needs}
 */
public record PageCheck(NetworkSpec rules, String topic, List<Long> words, Map<Hash, Inclusion> proven) {
    /** The transactions from before version 4 of the rules on which a page relies. */
    public static List<Hash> needs(PostsAnswer page) {
        Stream<Hash> ofPosts = page.posts().stream()
                .flatMap(post ->
                        post.number() <= page.earlier() ? Stream.of(post.transaction()) : post.repeats().stream());
        return Stream.concat(page.earlierIn().stream(), ofPosts).distinct().toList();
    }

    static boolean follows(PostsAnswer page, long after) {
        return IntStream.range(0, page.posts().size())
                .allMatch(i -> page.posts().get(i).number() == after + 1 + i);
    }

    /** @param max how many posts were asked for */
    public boolean accepts(PostsAnswer page, long after, int max) {
        Map<Hash, List<PostBatch.Entry>> batches = new HashMap<>();
        proven.forEach((id, found) -> PostBatch.in(found.body().payload())
                .filter(batch -> batch.topic().equals(topic)
                        && !Feature.TOPICS.isIn(found.header().version()))
                .ifPresent(batch -> batches.put(id, batch.posts())));
        // Without a witness, a peer could shift all numbers by claiming earlier posts.
        if (page.earlier() < 0
                || (page.earlier() > 0) != page.earlierIn().isPresent()
                || !batches.keySet().containsAll(needs(page))
                || page.posts().size() > max
                || !follows(page, after)) {
            return false;
        }
        try {
            long end = Math.addExact(page.earlier(), words.get(0));
            if (page.posts().isEmpty()) {
                return max == 0 || after >= end;
            }
            long last = after + page.posts().size();
            return after < page.earlier()
                    ? last <= page.earlier() && page.posts().stream().allMatch(post -> isSigned(post, batches))
                    : last <= end
                            && isInTree(page, after)
                            && page.posts().stream().allMatch(post -> isTrulyMarked(post, batches));
        } catch (MalformedException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | NoSuchElementException
                | ArithmeticException e) {
            return false;
        }
    }

    /** Where an accepted earlier post is in the chain; it sorts after those before it. */
    public Bytes place(FinalPost post) {
        Inclusion found = Objects.requireNonNull(proven.get(post.transaction()));
        return Bytes.wrap(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(found.header().height().value())
                .putInt(found.index())
                .putInt(post.index().orElseThrow())
                .array());
    }

    private boolean isInTree(PostsAnswer page, long after) throws MalformedException {
        List<Hash> leaves = new ArrayList<>();
        for (FinalPost post : page.posts()) {
            Address sender = Address.parse(rules.addressPrefix(), post.sender());
            long millis = post.time().toEpochMilli();
            // Other spellings have the same leaf, and would give programs different states.
            if (!sender.text(rules.addressPrefix()).equals(post.sender())
                    || !Instant.ofEpochMilli(millis).equals(post.time())
                    || post.index().isPresent()) {
                return false;
            }
            leaves.add(TopicTree.leaf(sender, post.transaction(), millis, new PostBatch.Entry(post.text(), post.id())));
        }
        Iterator<Hash> path = page.path().iterator();
        Hash root =
                TopicTree.root(new TopicTree.Span(0, words.get(0)), after - page.earlier(), leaves, any -> path.next());
        return !path.hasNext() && TopicTree.words(words.get(0), root).equals(words);
    }

    private boolean isSigned(FinalPost post, Map<Hash, List<PostBatch.Entry>> batches) {
        long timeMillis =
                Objects.requireNonNull(proven.get(post.transaction())).header().timeMillis();
        PostBatch.Entry signed = batches.getOrDefault(post.transaction(), List.of())
                .get(post.index().orElseThrow());
        return post.repeats().isEmpty()
                && isOfSender(post, post.transaction())
                && post.time().equals(Instant.ofEpochMilli(rules.beginOf(rules.slotAt(timeMillis))))
                && signed.equals(new PostBatch.Entry(post.text(), post.id()));
    }

    private boolean isTrulyMarked(FinalPost post, Map<Hash, List<PostBatch.Entry>> batches) {
        return post.repeats().stream()
                .allMatch(first -> post.id().isPresent()
                        && isOfSender(post, first)
                        && batches.getOrDefault(first, List.of()).stream()
                                .anyMatch(used -> used.id().equals(post.id())));
    }

    private boolean isOfSender(FinalPost post, Hash transaction) {
        PublicKey sender =
                Objects.requireNonNull(proven.get(transaction)).body().sender();
        return Address.of(sender).text(rules.addressPrefix()).equals(post.sender());
    }
}
