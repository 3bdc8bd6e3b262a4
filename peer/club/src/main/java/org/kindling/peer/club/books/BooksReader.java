package org.kindling.peer.club.books;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.BiFunction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.club.books.statement.Bookkeeper;
import org.kindling.peer.club.books.statement.IndexedBooks;
import org.kindling.peer.club.books.statement.StatementScope;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/** Brings {@link IndexedBooks} up to a block, with one turn at a time in the queue of the disk thread. */
final class BooksReader {
    /** A request reads for so long; the next one goes on from there. */
    private static final long READING_NANOS = 3_000_000_000L;

    private final PeerAccess peer;
    private final IndexedBooks books;

    /** @param height up to which the chain is indexed, or else read */
    private record Turn<T>(Optional<T> result, boolean mayGoOn, Height height) {}

    BooksReader(PeerAccess peer) {
        this.peer = peer;
        this.books = new IndexedBooks(peer.spec(), Bookkeeper.POSTINGS_MAX);
    }

    /** The head in a network without validators. */
    Future<BlockHeader> lastFinal() {
        return peer.ask(view -> {
            requireLedger(view);
            PeerView.Finality finality = view.finality();
            Height last = finality.hasConflict() ? finality.agreedHeight() : finality.lastHeight();
            return view.headerAt(finality.isOn() ? last : view.head().height())
                    .orElseThrow(() -> IndexAnswer.incomplete(view, Height.GENESIS));
        });
    }

    /** Rationale: a peer that has just joined would show empty books. */
    private static void requireLedger(PeerView view) {
        if (!view.head().height().isGenesis()) {
            return;
        }
        if (!view.links().isEmpty()) {
            throw ApiError.SYNCING.rejection(0, view.sync().target().value());
        }
        if (view.neighbourhood().known() > 0) {
            throw ApiError.ISOLATED.rejection(view.neighbourhood().known());
        }
    }

    /** @param reader runs on the disk thread, with this block or a later one */
    <T> Future<T> upTo(BlockHeader last, StatementScope selection, BiFunction<Bookkeeper, BlockHeader, T> reader) {
        Promise<T> done = Promise.promise();
        peer.ask(view -> new IndexedBooks.Wanted(selection, last, view.stateAfter(last.id())))
                .onFailure(done::fail)
                .onSuccess(wanted -> turn(wanted, reader, System.nanoTime(), done));
        return done.future();
    }

    private <T> Turn<T> read(Index index, IndexedBooks.Wanted wanted, BiFunction<Bookkeeper, BlockHeader, T> reader) {
        if (!index.contains(wanted.last().height(), wanted.last().id())) {
            return new Turn<>(Optional.empty(), false, index.height());
        }
        if (books.isReadingOtherThan(wanted.selection())) {
            return new Turn<>(Optional.empty(), false, books.height());
        }
        Optional<T> result = books.advance(index, wanted).map(reached -> reader.apply(books.keeper(), reached));
        return new Turn<>(result, true, books.height());
    }

    private <T> void turn(
            IndexedBooks.Wanted wanted,
            BiFunction<Bookkeeper, BlockHeader, T> reader,
            long startNanos,
            Promise<T> done) {
        IndexAnswer.of(peer, index -> read(index, wanted, reader))
                .map(IndexAnswer::value)
                .onFailure(done::fail)
                .onSuccess(turn -> {
                    if (turn.result().isPresent()) {
                        done.complete(turn.result().get());
                    } else if (turn.mayGoOn() && System.nanoTime() - startNanos < READING_NANOS) {
                        turn(wanted, reader, startNanos, done);
                    } else {
                        peer.ask(view -> IndexAnswer.incomplete(view, turn.height()))
                                .onComplete(done::fail, done::fail);
                    }
                });
    }
}
