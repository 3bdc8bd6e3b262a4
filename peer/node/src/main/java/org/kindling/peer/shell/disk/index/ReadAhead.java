package org.kindling.peer.shell.disk.index;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Transaction;

/**
 * Reads the next block and computes its transaction ids on another thread while the caller indexes the current one. Not
 * thread-safe.
 *
 * <p>The caller never waits for a free thread: it does a read itself if no other thread has begun it. No read outlasts
 * {@link #close}, so the block log may be closed then.
 *
 * @param <K> what names a block
 */
final class ReadAhead<K> implements AutoCloseable {
    /** After a smaller block, handing the next one over probably costs more than reading it. */
    static final int TRANSACTIONS_MIN = 64;

    private final Function<K, Optional<Block>> blocks;
    private final Executor threads;
    private @Nullable Read pending;

    private final class Read {
        private final K key;
        private final AtomicBoolean isClaimed = new AtomicBoolean();
        private final CompletableFuture<Optional<Block>> result = new CompletableFuture<>();

        Read(K key) {
            this.key = key;
        }

        void run() {
            if (isClaimed.getAndSet(true)) {
                return;
            }
            try {
                Optional<Block> block = blocks.apply(key);
                block.ifPresent(found -> found.transactions().forEach(Transaction::id));
                result.complete(block);
            } catch (RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        }

        /** Empty if no thread has begun the read, which is then cancelled, or if it has failed. */
        Optional<Block> end() {
            try {
                return isClaimed.getAndSet(true) ? result.join() : Optional.empty();
            } catch (CompletionException repeatedByCaller) {
                return Optional.empty();
            }
        }
    }

    /** @param blocks reads a block on any thread */
    ReadAhead(Function<K, Optional<Block>> blocks, Executor threads) {
        this.blocks = blocks;
        this.threads = threads;
    }

    /** Returns a block, and starts to read the one that the caller expects to need next. */
    Optional<Block> read(K key, Optional<K> next) {
        Read ahead = pending;
        pending = null;
        Optional<Block> block = ahead == null ? Optional.empty() : ahead.end().filter(any -> ahead.key.equals(key));
        block = block.or(() -> blocks.apply(key));
        if (block.isPresent() && block.get().transactions().size() >= TRANSACTIONS_MIN) {
            next.ifPresent(this::start);
        }
        return block;
    }

    private void start(K key) {
        Read read = new Read(key);
        try {
            threads.execute(read::run);
            pending = read;
        } catch (RejectedExecutionException poolClosed) {
            // The caller reads all blocks itself.
        }
    }

    @Override
    public void close() {
        if (pending != null) {
            pending.end();
            pending = null;
        }
    }
}
