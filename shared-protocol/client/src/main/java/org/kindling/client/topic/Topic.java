package org.kindling.client.topic;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.kindling.api.topic.FinalPost;
import org.kindling.protocol.crypto.Hash;

/**
 * A named log of signed posts, in one final order. Thread-safe, with nothing to close. The posts of one instance share
 * transactions, and keep the order of their calls. Not for implementations of other programs.
 */
public interface Topic {
    /** Gets posts in their order, on the calling thread. It may take any time. */
    @FunctionalInterface
    interface Reader {
        /** @return whether to go on */
        boolean take(FinalPost post) throws IOException;
    }

    /**
     * Posts a text, and returns its transaction when that is final.
     *
     * @throws IllegalArgumentException if the text has more than 16 KiB in UTF-8
     */
    Hash post(String text) throws IOException;

    /**
     * As {@link #post(String)}, and safe to repeat: only the first post of an account with this id is read.
     *
     * @param id 1 to 128 ASCII letters, digits or signs. Every peer keeps 200 bytes of memory for it, for ever
     */
    Hash post(String text, String id) throws IOException;

    /**
     * As {@link #post(String)}, without waiting, unless 1,024 posts are not sent yet. If it fails, so do all unsent and
     * later posts of this instance, so that they leave no hole; go on with a new one. It cannot be cancelled.
     */
    CompletableFuture<Hash> postAsync(String text);

    /** As {@link #postAsync(String)}, with an id. */
    CompletableFuture<Hash> postAsync(String text, String id);

    /** The number of the last final post; 0 if there is none. */
    long count() throws IOException;

    /** Reads the posts after a number that are final now, and returns the number after which to continue. */
    long read(long after, Reader reader) throws IOException;

    /** As {@link #read}, and goes on with new posts until the reader wants no more or the thread is interrupted. */
    default long follow(long after, Reader reader) throws IOException {
        return follow(after, reader, outage -> {});
    }

    /** @param outages is told once each time that no peer can answer; the call waits for one */
    long follow(long after, Reader reader, Consumer<IOException> outages) throws IOException;
}
