package org.kindling.peer.shell.api.answer;

import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.chain.Assessment;
import org.kindling.api.chain.Confirmation;
import org.kindling.peer.boundary.Delay;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.disk.Location;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Finds the status of a transaction: pending, in a block of the best chain, or dropped.
 *
 * <p>The index is slightly behind the peer, so the newest blocks are searched one by one. Rationale: a transaction that
 * was pending a moment ago must not seem lost while its block is being indexed.
 *
 * <p>If some blocks are covered by neither, the request fails instead of reporting the transaction as unknown.
 * Rationale: after a crash the index is rebuilt, and a wrong answer could lead a user to pay twice.
 */
public final class TransactionLookup {
    private static final int NOTARISATIONS_MAX = 16;

    private final PeerAccess peer;
    private final int newestBlocksMax;

    /** @param newestBlocksMax maximum number of newest blocks to search */
    public TransactionLookup(PeerAccess peer, int newestBlocksMax) {
        this.peer = peer;
        this.newestBlocksMax = newestBlocksMax;
    }

    /** The status of a transaction. */
    public sealed interface Status {
        /** Empty if only its id is known. */
        default Optional<Transaction> known() {
            return Optional.empty();
        }

        /** In the mempool of this peer, or submitted here and waiting outside of it. */
        record Pending(Transaction transaction, Delay delay) implements Status {
            @Override
            public Optional<Transaction> known() {
                return Optional.of(transaction);
            }
        }

        /** In a block of the best chain. */
        record InBlock(Transaction transaction, Place place) implements Status {
            @Override
            public Optional<Transaction> known() {
                return Optional.of(transaction);
            }
        }

        /** It was submitted here and is no longer pending, or its failure is final. */
        record Dropped(Hash id, DropReason reason) implements Status {}
    }

    /**
     * @param timeMillis time of the block
     * @param assessment how far the block is confirmed
     */
    public record Place(Hash block, Height height, long timeMillis, Assessment assessment) {}

    /** @param location of the transaction, or else of its failure */
    record Indexed(Optional<Location> location, Height reach) {}

    /** Empty if the transaction is unknown; fails with a {@code RequestRejected} if that cannot be decided yet. */
    public Future<Optional<Status>> of(Hash id) {
        return ofAll(List.of(id)).map(all -> Optional.ofNullable(all.get(id)));
    }

    /** As {@link #of} with one query of the index, without the unknown ones; fails if any cannot be decided yet. */
    public Future<Map<Hash, Status>> ofAll(List<Hash> ids) {
        return IndexAnswer.of(
                        peer,
                        index -> ids.stream()
                                .map(id -> index.transaction(id)
                                        .or(() -> index.notarisations(id, NOTARISATIONS_MAX).stream()
                                                .filter(found -> found.transaction()
                                                        .body()
                                                        .isFailure())
                                                .findFirst()))
                                .toList())
                .compose(answer -> peer.ask(view -> {
                    Height reach = answer.reach(view);
                    Map<Hash, Status> found = new HashMap<>();
                    for (int i = 0; i < ids.size(); i++) {
                        Hash id = ids.get(i);
                        status(view, id, new Indexed(answer.value().get(i), reach))
                                .ifPresent(status -> found.put(id, status));
                    }
                    return found;
                }));
    }

    Optional<Status> status(PeerView view, Hash id, Indexed indexed) {
        Optional<Status> waiting =
                view.waiting(id).map(transaction -> new Status.Pending(transaction, view.delay(transaction)));
        Optional<Status> found = waiting.or(() -> inOldBlock(view, indexed).flatMap(old -> unlessFailed(view, id, old)))
                .or(() -> inNewBlock(view, id, indexed.reach()));
        long head = view.head().height().value();
        if (found.isEmpty() && head - indexed.reach().value() > newestBlocksMax) {
            throw IndexAnswer.incomplete(view, indexed.reach());
        }
        return found.or(() -> view.dropReason(id).map(reason -> new Status.Dropped(id, reason)));
    }

    /** A failure counts once it is final. Only the peer that has held the transaction knows its fault. */
    private static Optional<Status> unlessFailed(PeerView view, Hash id, Status.InBlock found) {
        Optional<Transaction> failed =
                found.transaction().failed().filter(each -> each.id().equals(id));
        if (failed.isEmpty()) {
            return Optional.of(found);
        }
        TransactionBody body = failed.get().body();
        DropReason reason = view.dropReason(id)
                .filter(own ->
                        own.fault() != Fault.NONCE_USED && own.contested().isEmpty())
                .orElseGet(() -> new DropReason(Fault.TRANSACTION_FAILED, body.nonce(), body.expiry()));
        return Optional.<Status>of(new Status.Dropped(id, reason))
                .filter(any -> found.place().assessment().status() == Confirmation.FINAL);
    }

    private static Optional<Status.InBlock> inOldBlock(PeerView view, Indexed indexed) {
        return indexed.location()
                .filter(location -> view.isOnBestChain(location.block()))
                .map(location -> settled(
                        view,
                        location.transaction(),
                        location.block(),
                        location.position().height()));
    }

    private Optional<Status> inNewBlock(PeerView view, Hash id, Height reach) {
        long head = view.head().height().value();
        long lowest = Math.max(Math.max(1, reach.value() - 1), head - newestBlocksMax + 1);
        for (long height = head; height >= lowest; height--) {
            Optional<Block> block =
                    view.headerAt(Height.of(height)).map(BlockHeader::id).flatMap(view::block);
            Optional<Transaction> found = block.flatMap(known -> known.transactions().stream()
                    .filter(transaction -> transaction.id().equals(id))
                    .findFirst());
            if (found.isPresent()) {
                return Optional.of(
                        settled(view, found.get(), block.orElseThrow().id(), Height.of(height)));
            }
        }
        return Optional.empty();
    }

    private static Status.InBlock settled(PeerView view, Transaction transaction, Hash block, Height height) {
        long timeMillis = view.header(block).orElseThrow().timeMillis();
        return new Status.InBlock(
                transaction, new Place(block, height, timeMillis, ChainAnswers.assessment(view, height, block)));
    }
}
