package org.kindling.peer.shell.disk.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.json.Json;
import org.kindling.api.topic.FinalPost;
import org.kindling.api.topic.PostsAnswer;
import org.kindling.api.topic.TopicAnswer;
import org.kindling.client.topic.internal.PageCheck;
import org.kindling.peer.core.chain.entry.StoredTopics;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.peer.shell.disk.blocks.BlockLog;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.internal.TopicTree;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Transaction;

/** The pages of the index, judged by a reader that has the state which the rules make of the same blocks. */
final class FinalTopicsTest {
    private static final NetworkSpec SPEC = TestBlocks.SPEC;

    private final Random random = new Random(1);
    private final StateChanges state = new StateChanges(StateTrie.EMPTY);
    private final List<Block> chain = new ArrayList<>();
    private BlockLog log;
    private DiskIndex index;

    /** Each block replaces a rival with other posts, and a last rival is not final. */
    @BeforeEach
    void followAChainThatChangesItsBranch(@TempDir Path directory) throws IOException {
        RecordedReports reports = new RecordedReports();
        log = BlockLog.open(
                directory.resolve("blocks.log"), SPEC.id(), ChannelFile::open, reports, (file, frozen) -> {});
        index = new DiskIndex(
                directory.resolve("index"), log, SPEC, reports, new DiskIndex.Environment(Instant::now, Runnable::run));
        for (int i = 0; i < 6; i++) {
            followNewBlock();
            Block block = followNewBlock();
            chain.add(block);
            state.setNumber(
                    EntryKind.CLOCK.at(),
                    ActiveRules.clockAt(SPEC, block.header().timeMillis()));
            block.transactions()
                    .forEach(each -> StoredTopics.append(
                            state, each, PostBatch.in(each.body().payload()).orElseThrow()));
        }
        followNewBlock();
    }

    @AfterEach
    void close() throws IOException {
        index.close();
        log.close();
    }

    @Test
    void everyPageIsProvenByTheState() {
        for (String topic : List.of("a", "a.b", PostBatch.DIRECTORY)) {
            long size = StoredTopics.size(state, topic);
            for (long after = 0; after <= size; after += 1 + random.nextInt(9)) {
                int max = 1 + random.nextInt(70);
                PostsAnswer page = page(topic, after, max);

                assertThat(page.count()).isPositive().isEqualTo(size);
                assertThat(check(topic).accepts(page, after, max))
                        .as("%s after %s", topic, after)
                        .isTrue();
            }
        }
        assertThat(ask(topics -> topics.list("")).topics())
                .map(TopicAnswer::name)
                .containsExactly("a", "a.b");
        assertThat(ask(topics -> topics.list("a")).topics())
                .map(TopicAnswer::name)
                .containsExactly("a.b");
    }

    @Test
    void anIndexWithoutTheFinalBlockOrWithFewerPostsHasNoAnswer() {
        Optional<Long> more = Optional.of(StoredTopics.size(state, "a") + 1);
        Optional<PostsAnswer> page = ask(topics -> topics.page("a", 0, 1, more));

        assertThat(page).isEmpty();
        assertThat(index.topics(Height.of(9), Hash.ZERO, topics -> topics.topic("a")))
                .isEmpty();
    }

    @Test
    void aReaderInTheMiddleNoticesEachLie() throws Exception {
        PostsAnswer page = page("a", 40, 3);
        List<FinalPost> real = page("a", 40, 4).posts();
        List<PostsAnswer> lies = new ArrayList<>();
        for (String order : List.of("", "013", "123", "02", "102", "001", "0112")) {
            List<FinalPost> posts = IntStream.range(0, order.length())
                    .mapToObj(i -> numbered(real.get(order.charAt(i) - '0'), 41 + i))
                    .toList();
            lies.add(new PostsAnswer(40 + posts.size(), 0, Optional.empty(), posts, page.path()));
        }
        for (int shift : List.of(-1, 1)) {
            PostsAnswer other = page("a", 40 - shift, 3);
            List<FinalPost> posts = other.posts().stream()
                    .map(post -> numbered(post, post.number() + shift))
                    .toList();
            lies.add(new PostsAnswer(page.count(), shift, Optional.empty(), posts, other.path()));
            lies.add(new PostsAnswer(page.count(), shift, Optional.of(Hash.ZERO), posts, other.path()));
        }
        FinalPost first = real.get(0);
        for (List<String> change : List.of(
                List.of(first.text(), "invented"),
                List.of(first.sender(), TestBlocks.person(5).text("tst")),
                List.of(first.sender(), first.sender().toUpperCase(Locale.ROOT)),
                List.of("2023-", "2024-"),
                List.of(first.transaction().hex(), Hash.ZERO.hex()))) {
            lies.add(Json.read(Json.write(page).replace(change.get(0), change.get(1)), PostsAnswer.class));
        }
        lies.add(new PostsAnswer(page.count(), 0, Optional.empty(), page.posts(), List.of()));
        lies.add(page("a.b", 40, 3));

        assertThat(check("a").accepts(page, 40, 9)).isTrue();
        assertThat(lies).noneMatch(lie -> check("a").accepts(lie, 40, 9));
    }

    @Test
    void aNewTopicTakesNoMoreEntriesForItsBytesThanPaymentsToNewAddresses() {
        int paymentBytes = 27;
        for (int count : List.of(1, 2, 3, 7, 31, 127, 255, 256)) {
            for (int ids : List.of(0, count)) {
                List<PostBatch.Entry> posts = IntStream.range(0, count)
                        .mapToObj(i ->
                                new PostBatch.Entry("", Optional.of("i" + i).filter(any -> i < ids)))
                        .toList();
                PostBatch batch = new PostBatch(count + "-" + ids, posts);
                Transaction sent = TestBlocks.transaction(0, batch.payload());

                StoredTopics.append(state, sent, batch);

                long entries = StoredTopics.entries(state, sent.sender(), batch).count()
                        - StoredTopics.entries(state, sent.sender(), batch.listing())
                                .distinct()
                                .count();
                assertThat(entries * paymentBytes).as(batch.topic()).isBetween(1L, (long) sent.sizeBytes());
            }
        }
    }

    private static FinalPost numbered(FinalPost post, long number) {
        return new FinalPost(
                number,
                post.sender(),
                post.time(),
                post.transaction(),
                post.id(),
                post.text(),
                post.index(),
                post.repeats());
    }

    private PageCheck check(String topic) {
        return new PageCheck(
                SPEC,
                topic,
                TopicTree.entries(topic).stream().map(state::number).toList(),
                Map.of());
    }

    private PostsAnswer page(String topic, long after, int max) {
        return ask(topics -> topics.page(topic, after, max, Optional.of(StoredTopics.size(state, topic))))
                .orElseThrow();
    }

    private <T> T ask(Function<FinalTopics, T> query) {
        return index.topics(Height.of(chain.size()), chain.get(chain.size() - 1).id(), query)
                .orElseThrow();
    }

    private Block followNewBlock() throws IOException {
        List<Transaction> transactions = Stream.of("a", "a.b", "a")
                .map(topic -> new PostBatch(
                        topic,
                        Stream.generate(this::anyPost)
                                .limit(1 + random.nextInt(60))
                                .toList()))
                .map(batch -> TestBlocks.transaction(random.nextInt(2), batch.payload()))
                .toList();
        Block block = new Block(
                new BlockHeader(new BlockHeader.Fields(
                        Feature.TOPICS.firstVersion(),
                        Height.of(chain.size() + 1L),
                        chain.isEmpty()
                                ? TestBlocks.GENESIS
                                : chain.get(chain.size() - 1).id(),
                        SPEC.genesisTimeMillis() + 70_000L * chain.size(),
                        Block.transactionRoot(transactions),
                        transactions.size(),
                        Hash.ZERO,
                        Hash.ZERO,
                        TestBlocks.person(0),
                        new Seal.Work(0x207fffff, 0))),
                transactions);
        log.append(List.of(block));
        assertThat(index.follow(block.id(), 10)).isTrue();
        return block;
    }

    private PostBatch.Entry anyPost() {
        return new PostBatch.Entry(
                "text" + random.nextInt(),
                Optional.of("id" + random.nextInt(50)).filter(any -> random.nextBoolean()));
    }
}
