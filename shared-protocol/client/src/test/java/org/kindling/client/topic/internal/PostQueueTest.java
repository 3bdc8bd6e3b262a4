package org.kindling.client.topic.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PostBatch;

final class PostQueueTest {
    @Test
    void waitingPostsShareATransactionAndNoneOvertakesARefusedOne() throws Exception {
        CompletableFuture<Boolean> isSending = new CompletableFuture<>();
        CompletableFuture<Boolean> areQueued = new CompletableFuture<>();
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        PostQueue queue = new PostQueue(
                "boats",
                batch -> {
                    isSending.complete(true);
                    areQueued.join();
                    sizes.add(PostBatch.in(batch).orElseThrow().posts().size());
                    if (sizes.size() == 3) {
                        throw new IOException("refused");
                    }
                    return Hash.ZERO;
                },
                sent -> {});
        PostBatch.Entry post = new PostBatch.Entry("Swan", Optional.empty());

        CompletableFuture<Hash> lone = queue.add(post);
        isSending.join();
        List<CompletableFuture<Hash>> others =
                Stream.generate(() -> queue.add(post)).limit(600).toList();
        areQueued.complete(true);

        assertThat(PostQueue.await(lone)).isEqualTo(PostQueue.await(others.get(255)));
        assertThatThrownBy(() -> PostQueue.await(others.get(256))).hasMessage("refused");
        assertThatThrownBy(() -> PostQueue.await(others.get(512))).hasMessageStartingWith("not sent");
        assertThatThrownBy(() -> PostQueue.await(queue.add(post))).hasMessageContainingAll("refused", "new Topic");
        assertThatThrownBy(() -> queue.post(post)).hasMessageContaining("new Topic");
        assertThat(sizes).containsExactly(1, 256, 256);
    }

    @Test
    void anUnconfirmedPostStopsTheQueueUnlessItsCallerHasWaited() {
        PostBatch.Entry post = new PostBatch.Entry("Swan", Optional.empty());
        PostQueue queue = new PostQueue("boats", batch -> Hash.ZERO, sent -> {
            throw new IOException("late");
        });

        assertThatThrownBy(() -> queue.post(post)).hasMessage("late");
        assertThatThrownBy(() -> PostQueue.await(queue.add(post))).hasMessage("late");
        assertThatThrownBy(() -> PostQueue.await(queue.add(post))).hasMessageContaining("new Topic");
    }
}
