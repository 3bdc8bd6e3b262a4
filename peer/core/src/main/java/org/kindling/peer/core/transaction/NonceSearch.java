package org.kindling.peer.core.transaction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.core.chain.Chain;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/**
 * Finds the blocks that have used the nonces of own transactions of an earlier run, from the head downwards.
 *
 * <p>Rationale: the state tells that a nonce is used, but not by which transaction, nor whether that is final. The
 * search takes many short steps, so that a start is not slower for it.
 */
final class NonceSearch {
    /** Headers and transactions that one step looks at, apart from the rest of its last block. */
    private static final int READ_AT_ONCE = 1_024;

    private final Map<Nonce, List<Transaction>> sought = new LinkedHashMap<>();
    private long height;

    private record Nonce(PublicKey sender, long number) {
        static Nonce of(Transaction transaction) {
            return new Nonce(transaction.body().sender(), transaction.body().nonce());
        }
    }

    /** The transaction at this index of the block has the nonce of an own one, and may be that one. */
    record Found(Transaction own, Block block, int index) {}

    /** Below a snapshot the search waits until the history has arrived. */
    boolean canProceed(Chain chain) {
        return !sought.isEmpty() && height > chain.baseHeight().value();
    }

    /** @param transaction its nonce is used on the best chain */
    void add(Transaction transaction, Chain chain) {
        sought.computeIfAbsent(Nonce.of(transaction), nonce -> new ArrayList<>(1))
                .add(transaction);
        height = chain.height().value();
    }

    /** Ends the search, and returns what it has not found. */
    List<Transaction> cancel() {
        List<Transaction> left = sought.values().stream().flatMap(List::stream).toList();
        sought.clear();
        return left;
    }

    /** Searches the next blocks. What is only in damaged ones is given up at genesis, and stays on disk. */
    List<Found> proceed(Chain chain) {
        List<Found> found = new ArrayList<>();
        for (int read = 0; read < READ_AT_ONCE && canProceed(chain); height--) {
            Optional<Block> block = chain.headerAt(Height.of(height))
                    .filter(header -> header.transactionCount() > 0)
                    .flatMap(header -> chain.block(header.id()));
            List<Transaction> transactions = block.map(Block::transactions).orElse(List.of());
            for (int i = 0; i < transactions.size(); i++) {
                List<Transaction> own = sought.remove(Nonce.of(transactions.get(i)));
                for (Transaction transaction : own == null ? List.<Transaction>of() : own) {
                    found.add(new Found(transaction, block.orElseThrow(), i));
                }
            }
            read += 1 + transactions.size();
        }
        if (height == 0) {
            sought.clear();
        }
        return found;
    }
}
