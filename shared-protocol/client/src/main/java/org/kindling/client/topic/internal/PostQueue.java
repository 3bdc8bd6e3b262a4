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

    private record Call(PostBatch.Entry post, int bytes, CompletableFuture<Hash> result) {}

    public PostQueue(String topic, Submission submission, Confirmer confirmer) {
        this.topic = PostBatch.requireName(topic);
        this.submission = submission;
        this.confirmer = confirmer;
    }

    /** Blocks while the queue is full. */
    public CompletableFuture<Hash> add(PostBatch.Entry post) {
        Call call = new Call(post, post.encoded().length, new CompletableFuture<>());
        synchronized (this) {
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
            try {
                Hash sent = submission.send(
                        new PostBatch(topic, batch.stream().map(Call::post).toList()).payload());
                confirmed = confirmed.handleAsync((earlier, failure) -> confirm(sent, batch), ClientThreads.KEEPERS);
            } catch (IOException | RuntimeException e) {
                unfinal.release();
                IOException unsent = new IOException("not sent, because an earlier post failed: " + e.getMessage());
                finish(take(Integer.MAX_VALUE, Long.MAX_VALUE), result -> result.completeExceptionally(unsent));
                finish(batch, result -> result.completeExceptionally(e));
            }
        }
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
            finish(batch, result -> result.completeExceptionally(e));
        }
        unfinal.release();
        return sent;
    }

    /** On a thread of its own, because what depends on a result may post again. */
    private static void finish(List<Call> calls, Consumer<CompletableFuture<Hash>> ending) {
        ClientThreads.KEEPERS.execute(() -> calls.stream().map(Call::result).forEach(ending));
    }
}
