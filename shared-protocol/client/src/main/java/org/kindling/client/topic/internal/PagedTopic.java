package org.kindling.client.topic.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.topic.FinalPost;
import org.kindling.api.topic.PostsAnswer;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.client.internal.Retries;
import org.kindling.client.topic.Topic;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.proof.ProofRefused;

/**
 * A topic that is read page by page, so that old and new posts take the same way and one page is in memory.
 *
 * @param readings makes the source of each call
 */
public record PagedTopic(String name, LedgerAccess access, Supplier<Pages> readings, PostQueue queue) implements Topic {
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** The pages of one call, which it asks for in their order. */
    public interface Pages {
        PostsAnswer after(long number, int max) throws IOException;
    }

    public static ApiRoute.Target<Void, PostsAnswer> target(String name, long after, int max) {
        return PeerRoutes.POSTS.at(name).with("after", after).with("count", max);
    }

    @Override
    public Hash post(String text) throws IOException {
        return queue.post(new PostBatch.Entry(text, Optional.empty()));
    }

    @Override
    public Hash post(String text, String id) throws IOException {
        return queue.post(new PostBatch.Entry(text, Optional.of(id)));
    }

    @Override
    public CompletableFuture<Hash> postAsync(String text) {
        return queue.add(new PostBatch.Entry(text, Optional.empty()));
    }

    @Override
    public CompletableFuture<Hash> postAsync(String text, String id) {
        return queue.add(new PostBatch.Entry(text, Optional.of(id)));
    }

    @Override
    public long count() throws IOException {
        return readings.get().after(0, 0).count();
    }

    @Override
    public long read(long after, Topic.Reader reader) throws IOException {
        return pass(readings.get(), after, reader, /* isEndless= */ false);
    }

    @Override
    public long follow(long after, Topic.Reader reader, Consumer<IOException> outages) throws IOException {
        Pages pages = new ContinuedPages(readings);
        return pass((number, max) -> awaitPosts(pages, number, outages), after, reader, /* isEndless= */ true);
    }

    private static long pass(Pages pages, long after, Topic.Reader reader, boolean isEndless) throws IOException {
        Check.argument(after >= 0, "posts are read after 0 or a higher number, not %s", after);
        long last = after;
        for (long end = Long.MAX_VALUE; last < end; ) {
            PostsAnswer page = pages.after(last, (int) Math.min(end - last, PostsAnswer.POSTS_MAX));
            end = isEndless || end < Long.MAX_VALUE ? end : page.count();
            if (!PageCheck.follows(page, last) || page.posts().isEmpty() && last < end) {
                throw new IOException("the peer leaves out a post after number " + last + "; ask another one");
            }
            for (FinalPost post : page.posts()) {
                last = post.number();
                if (post.repeats().isEmpty() && !reader.take(post)) {
                    return last;
                }
            }
        }
        return last;
    }

    /** Asks for a page whatever the peer says of news, because only a page is proven. */
    private PostsAnswer awaitPosts(Pages pages, long after, Consumer<IOException> outages) throws IOException {
        boolean isOut = false;
        for (boolean isFirst = true; !Thread.currentThread().isInterrupted(); isFirst = false) {
            try {
                PostsAnswer page = pages.after(after, PostsAnswer.POSTS_MAX);
                if (!page.posts().isEmpty()) {
                    return page;
                }
                isOut = false;
                Wait.pause(isFirst ? Duration.ZERO : PAUSE);
                access.read(PeerRoutes.TOPIC.at(name).with("after", after));
            } catch (IOException e) {
                if (!Retries.isTemporary(e) && !isStale(e)) {
                    throw e;
                }
                Wait.pause(PAUSE);
                if (!isOut) {
                    outages.accept(e);
                }
                isOut = true;
            }
        }
        throw new InterruptedIOException("interrupted while waiting for posts");
    }

    /** As all proofs are while the validators are off. */
    private static boolean isStale(IOException failure) {
        return failure.getCause() instanceof ProofRefused refused && refused.reason() == ProofRefused.Reason.STALE;
    }
}
