package org.kindling.peer.shell.disk.index;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.topic.FinalPost;
import org.kindling.api.topic.PostsAnswer;
import org.kindling.api.topic.TopicAnswer;
import org.kindling.api.topic.TopicsAnswer;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.shell.disk.index.TopicTable.Row;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.internal.TopicTree;
import org.kindling.protocol.ledger.BlockBytes;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.LedgerProof;

/** The topics as of one final block; valid within {@link DiskIndex#topics}. A page ends before a damaged block. */
public final class FinalTopics {
    private static final int TOPICS_MAX = 200;

    /** These bound the size of an answer, and the time for which one client occupies the index. */
    private static final int PAGE_CHARACTERS = 256 << 10;

    private static final int PAGE_TRANSACTIONS = 256;

    private final TopicTable table;
    private final IndexedBlocks blocks;
    private final NetworkSpec spec;
    private final Height last;

    FinalTopics(TopicTable table, IndexedBlocks blocks, NetworkSpec spec, Height last) {
        this.table = table;
        this.blocks = blocks;
        this.spec = spec;
        this.last = last;
    }

    public TopicAnswer topic(String name) {
        Optional<Row> row = table.below(name, Long.MAX_VALUE);
        while (row.isPresent() && row.get().position().height().isAbove(last)) {
            row = table.below(name, row.get().last());
        }
        return new TopicAnswer(
                name, row.map(Row::last).orElse(0L), row.map(Row::earlier).orElse(0L));
    }

    /** @param after a name, or empty */
    public TopicsAnswer list(String after) {
        List<String> names = Stream.iterate(
                        table.topicAfter(after), Optional::isPresent, name -> name.flatMap(table::topicAfter))
                .map(Optional::orElseThrow)
                .filter(name -> !name.equals(PostBatch.DIRECTORY))
                .limit(TOPICS_MAX)
                .toList();
        return new TopicsAnswer(
                names.stream()
                        .map(this::topic)
                        .filter(topic -> topic.count() > 0)
                        .toList(),
                names.stream().skip(TOPICS_MAX - 1).findFirst());
    }

    /**
     * @param size of the tree in which the page is proven
     * @return empty if the final tree is smaller
     */
    public Optional<PostsAnswer> page(String name, long after, int max, Optional<Long> size) {
        TopicAnswer topic = topic(name);
        long earlier = topic.earlier();
        if (size.orElse(0L) > topic.count() - earlier) {
            return Optional.empty();
        }
        boolean isEarlier = after < earlier;
        long end = Math.min(after + max, isEarlier ? earlier : earlier + size.orElse(topic.count() - earlier));
        List<FinalPost> posts = posts(name, after, end, isEarlier ? LedgerProof.TRANSACTIONS_MAX : PAGE_TRANSACTIONS);
        List<Hash> path = new ArrayList<>();
        if (size.isPresent() && !isEarlier && !posts.isEmpty()) {
            List<Hash> leaves = posts.stream()
                    .map(post -> table.with(name, post.number()).leaf(post.number()))
                    .toList();
            TopicTree.root(new TopicTree.Span(0, size.get()), after - earlier, leaves, span -> {
                path.add(table.node(name, earlier, span));
                return path.getLast();
            });
        }
        Optional<Hash> earlierIn = posts(name, 0, Math.min(1, earlier), 1).stream()
                .map(FinalPost::transaction)
                .findFirst();
        return Optional.of(new PostsAnswer(topic.count(), earlier, earlierIn, posts, path));
    }

    private List<FinalPost> posts(String name, long after, long end, int rowsMax) {
        List<FinalPost> posts = new ArrayList<>();
        int characters = 0;
        for (int rows = 0; rows < rowsMax && characters < PAGE_CHARACTERS && after + posts.size() < end; rows++) {
            long next = after + posts.size() + 1;
            Row row = table.with(name, next);
            Optional<List<FinalPost>> read =
                    blocks.part(row.position().height(), block -> read(block, row, next, Math.min(end, row.last())));
            if (read.isEmpty()) {
                break;
            }
            posts.addAll(read.get());
            characters +=
                    read.get().stream().mapToInt(post -> post.text().length()).sum();
        }
        return posts;
    }

    /** Throws if the block contradicts the row, which rebuilds the index. */
    private List<FinalPost> read(BlockBytes block, Row row, long first, long end) throws MalformedException {
        Transaction transaction = block.transaction(row.position().index());
        PostBatch sent = PostBatch.in(transaction.body().payload()).orElseThrow();
        PostBatch batch = row.topic().equals(PostBatch.DIRECTORY) ? sent.listing() : sent;
        long timeMillis = ActiveRules.clockAt(spec, block.header().timeMillis());
        String sender = transaction.sender().text(spec.addressPrefix());
        boolean isEarlier = row.last() == row.earlier();
        List<FinalPost> posts = new ArrayList<>();
        for (long number = first; number <= end; number++) {
            PostBatch.Entry post = batch.posts().get(row.place(number));
            if (!row.leaf(number).equals(TopicTree.leaf(transaction.sender(), transaction.id(), timeMillis, post))) {
                throw new IllegalStateException("it contained a wrong post");
            }
            Optional<Integer> index = Optional.of(row.place(number)).filter(any -> isEarlier);
            Optional<Hash> repeats = post.id()
                    .filter(any -> !isEarlier && row.earlier() > 0)
                    .flatMap(id -> table.earlierUse(row.topic(), transaction.sender(), id));
            Instant time = Instant.ofEpochMilli(timeMillis);
            posts.add(new FinalPost(number, sender, time, transaction.id(), post.id(), post.text(), index, repeats));
        }
        return posts;
    }
}
