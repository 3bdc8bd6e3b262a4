package org.kindling.peer.core.transaction;

import java.util.List;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Transaction;

/**
 * Finds the transactions of other peers that a block could have included for a minute.
 *
 * <p>Rationale: validators may have refused one before it became valid. If its own peer is gone or restored, none would
 * announce it again, and all later transactions of its sender would wait behind it.
 */
final class OverdueTransactions {
    private static final long LOOK_MILLIS = 60_000;

    private final OwnTransactions own;
    private final Chain chain;
    private final Mempool mempool;

    private List<Hash> includable = List.of();
    private long nextLookMillis;

    OverdueTransactions(OwnTransactions own, Chain chain, Mempool mempool) {
        this.own = own;
        this.chain = chain;
        this.mempool = mempool;
    }

    /** Once a minute, those among the first {@link Transaction#BYTES_MAX} of the next block. */
    List<Hash> nextToAnnounce(long nowMillis) {
        if (nowMillis < nextLookMillis) {
            return List.of();
        }
        nextLookMillis = nowMillis + LOOK_MILLIS;
        List<Hash> before = includable;
        includable = mempool.readyBytes() == 0 ? List.of() : select();
        return includable.stream().filter(before::contains).toList();
    }

    private List<Hash> select() {
        int stakesMax = chain.votesInBlocks().changesLeft();
        return mempool.select(chain.stateNow(), chain.height().next(), Transaction.BYTES_MAX, stakesMax).stream()
                .map(Transaction::id)
                .filter(id -> own.waiting(id).isEmpty())
                .toList();
    }
}
