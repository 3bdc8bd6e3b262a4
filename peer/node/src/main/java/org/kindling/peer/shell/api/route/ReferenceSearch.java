package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.answer.TransactionLookup.Status;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;

/** Finds what a payment is for: in the index, in the newest blocks, which it lacks, or in the mempool. */
final class ReferenceSearch {
    private final PeerAccess peer;

    ReferenceSearch(PeerAccess peer) {
        this.peer = peer;
    }

    /**
     * Empty if the transaction is no payment, or if its sender does not say what it is for. Fails with
     * {@link ApiError#INDEXING} if a block from that of the payment on cannot be searched.
     */
    Future<Optional<String>> of(Status status) {
        Optional<Transaction> payment = status.known().filter(Payloads::isTransfer);
        if (payment.isEmpty() || PaymentReference.within(payment.get()).isPresent()) {
            return Future.succeededFuture(payment.flatMap(PaymentReference::within));
        }
        return IndexAnswer.of(
                        peer,
                        index -> index.reference(
                                payment.get().id(), payment.get().sender()))
                .compose(indexed -> indexed.value().isPresent()
                        ? Future.succeededFuture(indexed.value())
                        : peer.ask(view -> notIndexed(view, status, indexed.reach(view))));
    }

    static Optional<String> notIndexed(PeerView view, Status payment, Height reach) {
        Optional<String> found = recent(view, payment.known().orElseThrow(), reach);
        long head = view.head().height().value();
        long newestSkipped = head - IndexAnswer.NEWEST_BLOCKS_MAX;
        if (found.isEmpty()
                && reach.value() < newestSkipped
                && payment instanceof Status.InBlock included
                && included.place().height().value() <= newestSkipped) {
            throw IndexAnswer.incomplete(view, reach);
        }
        return found;
    }

    private static Optional<String> recent(PeerView view, Transaction payment, Height reach) {
        long head = view.head().height().value();
        for (long height = Math.max(reach.value(), head - IndexAnswer.NEWEST_BLOCKS_MAX) + 1;
                height <= head;
                height++) {
            Optional<String> found = view.headerAt(Height.of(height))
                    .map(BlockHeader::id)
                    .flatMap(view::block)
                    .map(Block::transactions)
                    .flatMap(transactions -> in(transactions, payment));
            if (found.isPresent()) {
                return found;
            }
        }
        return waiting(view, payment);
    }

    /** The reference in the mempool. */
    static Optional<String> waiting(PeerView view, Transaction transaction) {
        return Payloads.isTransfer(transaction)
                ? in(view.waitingOf(transaction.sender()), transaction)
                : Optional.empty();
    }

    private static Optional<String> in(List<Transaction> transactions, Transaction payment) {
        return transactions.stream()
                .filter(transaction -> transaction.sender().equals(payment.sender()))
                .flatMap(transaction -> PaymentReference.in(transaction).stream())
                .filter(reference -> reference.payment().equals(payment.id()))
                .map(PaymentReference::text)
                .findFirst();
    }
}
