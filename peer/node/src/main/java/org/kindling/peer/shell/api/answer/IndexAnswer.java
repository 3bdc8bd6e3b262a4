package org.kindling.peer.shell.api.answer;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.kindling.peer.boundary.HistoryStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.IndexedRegister;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/**
 * What the index has answered, and which blocks it contained then.
 *
 * @param height of the last indexed block
 * @param block its id; empty if no block is indexed
 */
public record IndexAnswer<T>(T value, Height height, Optional<Hash> block) {
    /** Newest blocks that are searched one by one. If the index is further behind, it is being rebuilt. */
    public static final int NEWEST_BLOCKS_MAX = 32;

    /** The answer, however few blocks are indexed. Fails if it needs a damaged block. */
    public static <T> Future<IndexAnswer<T>> of(PeerAccess peer, Function<Index, T> query) {
        return peer.<Future<IndexAnswer<T>>>askIndex(index -> {
                    index.takeUnreadable();
                    // The query comes first: if it finds damage, it deletes the index.
                    T value = query.apply(index);
                    Optional<Height> damaged = index.takeUnreadable();
                    return damaged.isPresent()
                            ? Future.failedFuture(ApiError.BLOCK_DAMAGED.rejection(
                                    damaged.get().value()))
                            : Future.succeededFuture(new IndexAnswer<>(value, index.height(), index.lastBlock()));
                })
                .compose(answer -> answer);
    }

    /**
     * Asks the index and then the peer. Fails with {@link ApiError#INDEXING} unless the index contains the best chain
     * up to the height that it had before, and nothing else.
     */
    public static <T, R> Future<R> complete(
            PeerAccess peer, Function<Index, T> query, BiFunction<PeerView, IndexAnswer<T>, R> result) {
        return attempt(peer, query, result)
                // A change of the branch may have come between the steps.
                .recover(failure -> failure instanceof RequestRejected
                        ? attempt(peer, query, result)
                        : Future.failedFuture(failure));
    }

    /** As {@link #complete}, for a query of a register. */
    public static <G, T, R> Future<R> ofRegister(
            PeerAccess peer, IndexedRegister<G> register, Function<G, T> query, BiFunction<PeerView, T, R> result) {
        return register.catchUp(peer::askIndex)
                .compose(done -> complete(
                        peer, index -> register.read(index, query), (view, read) -> result.apply(view, read.value())));
    }

    /** As {@link #complete}, but with {@code partial=true} the blocks below a snapshot may be missing. */
    public static <T, R> Future<R> completeUnlessPartial(
            RoutingContext context,
            PeerAccess peer,
            Function<Index, T> query,
            BiFunction<PeerView, IndexAnswer<T>, R> result) {
        boolean isWanted = Parameters.flag(context, "partial");
        return peer.ask(view -> isWanted && view.history().hasGap())
                .compose(isPartial -> isPartial
                        ? of(peer, query).compose(answer -> peer.ask(view -> result.apply(view, answer)))
                        : complete(peer, query, result));
    }

    private static <T, R> Future<R> attempt(
            PeerAccess peer, Function<Index, T> query, BiFunction<PeerView, IndexAnswer<T>, R> result) {
        return peer.ask(view -> view.head().height())
                .compose(head -> of(peer, query)
                        .compose(answer -> peer.ask(view -> {
                            answer.requireComplete(view, head);
                            return result.apply(view, answer);
                        })));
    }

    /** @param wanted height of the best chain before the index was asked */
    void requireComplete(PeerView view, Height wanted) {
        long reach = reach(view).value();
        long head = view.head().height().value();
        if (reach < height.value() || reach < Math.min(wanted.value(), head) || head - reach > NEWEST_BLOCKS_MAX) {
            throw incomplete(view, Height.of(reach));
        }
    }

    /** Why an answer that needs the blocks above this height cannot be given yet. */
    public static RequestRejected incomplete(PeerView view, Height reach) {
        return missing(view)
                .orElseGet(() -> ApiError.INDEXING.rejection(
                        reach.value(), view.head().height().value()));
    }

    /** The refusal of a peer that has started from a snapshot, and lacks blocks below it. */
    public static Optional<RequestRejected> missing(PeerView view) {
        return Optional.of(view.history())
                .filter(HistoryStatus::hasGap)
                .map(history -> ApiError.HISTORY_MISSING.rejection(
                        history.checked().value(), history.base().value()));
    }

    /** The height up to which the indexed blocks are on the best chain; genesis if they fork too far below. */
    public Height reach(PeerView view) {
        Optional<Hash> id = block;
        for (int above = 0; above <= NEWEST_BLOCKS_MAX && id.isPresent(); above++) {
            if (view.isOnBestChain(id.get())) {
                return Height.of(height.value() - above);
            }
            id = view.header(id.get()).map(BlockHeader::parent);
        }
        return Height.GENESIS;
    }
}
