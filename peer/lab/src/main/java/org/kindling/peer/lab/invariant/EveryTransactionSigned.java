package org.kindling.peer.lab.invariant;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.invariant.Invariants.NewTips;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;

/** INV-004: every transaction in every block of a best chain has a valid signature of its sender. */
final class EveryTransactionSigned implements Invariant {
    private final SignatureRule rule = SignatureRule.best();
    private final Set<Hash> checkedBlocks = new HashSet<>();
    /** Compared with their signatures, which the transaction ids do not cover. */
    private final Set<Transaction> checkedTransactions = new HashSet<>();

    @Override
    public String name() {
        return "INV-004 every transaction has a valid signature";
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        return NewTips.in(observedStep).flatMap(this::check);
    }

    private Optional<String> check(PeerView view) {
        Hash at = view.head().block();
        while (!at.equals(Hash.ZERO) && checkedBlocks.add(at)) {
            Optional<Block> block = view.block(at);
            if (block.isEmpty()
                    && view.history().hasGap()
                    && view.headerAt(view.history().base()).map(BlockHeader::id).equals(Optional.of(at))) {
                // The block of a snapshot arrives with the history.
                checkedBlocks.remove(at);
                break;
            }
            if (block.isEmpty()) {
                return Optional.of("has block " + at.shortHex() + " on its best chain without its body");
            }
            for (Transaction transaction : block.get().transactions()) {
                if (!isTrulySigned(transaction)) {
                    return Optional.of(transaction + " in " + block.get() + " is not signed by its sender");
                }
            }
            at = block.get().header().parent();
        }
        return Optional.empty();
    }

    private boolean isTrulySigned(Transaction transaction) {
        return !checkedTransactions.add(transaction) || transaction.isTrulySigned(rule);
    }
}
