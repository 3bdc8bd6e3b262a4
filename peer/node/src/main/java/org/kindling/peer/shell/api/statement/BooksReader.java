package org.kindling.peer.shell.api.statement;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.BiFunction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.IndexAnswer;
import org.kindling.peer.shell.statement.Bookkeeper;
import org.kindling.peer.shell.statement.IndexedBooks;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/** Brings {@link IndexedBooks} up to a block, with one turn at a time in the queue of the disk thread. */
final class BooksReader {
    /** A request reads for so long; the next one goes on from there. */
    private static final long READING_NANOS = 3_000_000_000L;

    private final PeerAccess peer;
    private final IndexedBooks books;

    /** @param height up to which the chain is indexed, or else read */
    private record Turn<T>(Optional<T> result, boolean isIndexed, Height height) {}

    BooksReader(PeerAccess peer) {
        this.peer = peer;
        this.books = new IndexedBooks(peer.spec());
    }

    /** The head in a network without validators. */
    Future<BlockHeader> lastFinal() {
        return peer.ask(view -> {
            PeerView.Finality finality = view.finality();
            Height last = finality.hasConflict() ? finality.agreedHeight() : finality.lastHeight();
            return view.headerAt(finality.isOn() ? last : view.head().height())
                    .orElseThrow(() -> IndexAnswer.incomplete(view, Height.GENESIS));
        });
    }

    /** @param reader runs on the disk thread, with this block or a later one */
    <T> Future<T> upTo(BlockHeader last, BiFunction<Bookkeeper, BlockHeader, T> reader) {
        Promise<T> done = Promise.promise();
        turn(last, reader, System.nanoTime(), done);
        return done.future();
    }

    private <T> void turn(
            BlockHeader last, BiFunction<Bookkeeper, BlockHeader, T> reader, long startNanos, Promise<T> done) {
        IndexAnswer.<Turn<T>>of(
                        peer,
                        index -> index.contains(last.height(), last.id())
                                ? new Turn<>(
                                        books.advance(index, last)
                                                .map(reached -> reader.apply(books.keeper(), reached)),
                                        true,
                                        books.height())
                                : new Turn<>(Optional.empty(), false, index.height()))
                .map(IndexAnswer::value)
                .onFailure(done::fail)
                .onSuccess(turn -> {
                    if (turn.result().isPresent()) {
                        done.complete(turn.result().get());
                    } else if (turn.isIndexed() && System.nanoTime() - startNanos < READING_NANOS) {
                        turn(last, reader, startNanos, done);
                    } else {
                        peer.ask(view -> IndexAnswer.incomplete(view, turn.height()))
                                .onComplete(done::fail, done::fail);
                    }
                });
    }
}
