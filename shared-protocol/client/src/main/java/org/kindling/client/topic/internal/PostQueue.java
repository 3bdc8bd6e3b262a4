package org.kindling.client.topic.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.client.internal.ClientThreads;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.ledger.Payload;

/** Sends posts in their order. A lone one leaves at once; those that come meanwhile share the next transaction. */
public final class PostQueue {
    private static final int WAITING_MAX = 1_024;

    /** Fits the smallest quota, beside what is reserved for payments. */
    private static final int BATCH_BYTES_MAX = 48 << 10;

    /** Leaves the payments of the wallet room in a mempool, and at most three full blocks to wait for. */
    private static final int UNFINAL_BATCHES_MAX = 48;

    private final String topic;
    private final Submission submission;
    private final Confirmer confirmer;
    private final Semaphore room = new Semaphore(WAITING_MAX);
    private final Semaphore unfinal = new Semaphore(UNFINAL_BATCHES_MAX);
    private final Deque<Call> waiting = new ArrayDeque<>();
    private boolean isSending;

    /** Set for good when a post fails whose caller does not wait, and so may go on posting. */
    private @Nullable IOException stop;

    /** Of the latest batch; only the sending thread uses it. */
    private CompletableFuture<Hash> confirmed = CompletableFuture.completedFuture(Hash.ZERO);

    /** Signs a batch, and hands it to a peer. */
    public interface Submission {
        Hash send(Payload batch) throws IOException;
    }

    /** Returns when a transaction is final. */
    public interface Confirmer {
        void awaitFinal(Hash transaction) throws IOException;
    }

    private record Call(PostBatch.Entry post, int bytes, boolean isAwaited, CompletableFuture<Hash> result) {}

    public PostQueue(String topic, Submission submission, Confirmer confirmer) {
        this.topic = PostBatch.requireName(topic);
        this.submission = submission;
        this.confirmer = confirmer;
    }

    /** Blocks while the queue is full. */
    public CompletableFuture<Hash> add(PostBatch.Entry post) {
        return enqueue(post, /* isAwaited= */ false);
    }

    /** Returns when the post is final. Its caller sees a failure, so that does not stop the queue. */
    public Hash post(PostBatch.Entry post) throws IOException {
        return await(enqueue(post, /* isAwaited= */ true));
    }

    private CompletableFuture<Hash> enqueue(PostBatch.Entry post, boolean isAwaited) {
        Call call = new Call(post, post.encoded().length, isAwaited, new CompletableFuture<>());
        synchronized (this) {
            if (stop != null) {
                return CompletableFuture.failedFuture(stop);
            }
            waiting.add(call);
            if (!isSending) {
                isSending = true;
                ClientThreads.KEEPERS.execute(this::sendAll);
            }
        }
        room.acquireUninterruptibly();
        return call.result();
    }

    /** The value of a result, or its failure as it was thrown. */
    public static Hash await(CompletableFuture<Hash> result) throws IOException {
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a post, which may still become final");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        }
    }

    private void sendAll() {
        while (goesOn()) {
            unfinal.acquireUninterruptibly();
            List<Call> batch = take(PostBatch.POSTS_MAX, BATCH_BYTES_MAX);
            if (batch.isEmpty()) {
                unfinal.release();
                continue;
            }
            try {
                Hash sent = submission.send(
                        new PostBatch(topic, batch.stream().map(Call::post).toList()).payload());
                confirmed = confirmed.handleAsync((earlier, failure) -> confirm(sent, batch), ClientThreads.KEEPERS);
            } catch (IOException | RuntimeException e) {
                unfinal.release();
                fail(batch, e);
            }
        }
    }

    private synchronized void fail(List<Call> batch, Exception failure) {
        List<Call> behind = take(Integer.MAX_VALUE, Long.MAX_VALUE);
        boolean stops = !Stream.concat(batch.stream(), behind.stream()).allMatch(Call::isAwaited);
        IOException unsent = new IOException("not sent, because an earlier post failed: " + failure.getMessage()
                + (stops ? "; this Topic sends no more, so that it leaves no hole; go on with a new Topic" : ""));
        if (stops && stop == null) {
            stop = unsent;
        }
        finish(behind, result -> result.completeExceptionally(unsent));
        finish(batch, result -> result.completeExceptionally(failure));
    }

    private synchronized boolean goesOn() {
        isSending = !waiting.isEmpty();
        return isSending;
    }

    private synchronized List<Call> take(int callsMax, long bytesMax) {
        List<Call> taken = new ArrayList<>();
        long left = bytesMax;
        while (taken.size() < callsMax
                && !waiting.isEmpty()
                && waiting.element().bytes() <= left) {
            left -= waiting.element().bytes();
            taken.add(waiting.remove());
        }
        room.release(taken.size());
        return taken;
    }

    private Hash confirm(Hash sent, List<Call> batch) {
        try {
            confirmer.awaitFinal(sent);
            finish(batch, result -> result.complete(sent));
        } catch (IOException | RuntimeException e) {
            fail(batch, e);
        }
        unfinal.release();
        return sent;
    }

    /** On a thread of its own, because what depends on a result may post again. */
    private static void finish(List<Call> calls, Consumer<CompletableFuture<Hash>> ending) {
        ClientThreads.KEEPERS.execute(() -> calls.stream().map(Call::result).forEach(ending));
    }
}
