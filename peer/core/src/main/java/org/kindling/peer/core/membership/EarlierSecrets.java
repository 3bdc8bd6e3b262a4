package org.kindling.peer.core.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.Chain;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.RenewedSecret;

/**
 * Reads the renewed secrets from the blocks, a few blocks at a time, from the head down to the first renewal.
 *
 * <p>Rationale: the state has only the latest one.
 */
final class EarlierSecrets {
    /** A step reads no further block after so many blocks and transactions. */
    private static final int READ_AT_ONCE = 256;

    private static final long PAUSE_MILLIS = 100;
    /** Blocks below a snapshot, and damaged ones, arrive later. */
    private static final long MISSING_BLOCK_PAUSE_MILLIS = 10_000;

    private final Chain chain;
    private long unread;
    private long height;
    private long nextMillis = Long.MAX_VALUE;

    EarlierSecrets(Chain chain) {
        this.chain = chain;
    }

    /** Starts at the head, below which are so many renewals. */
    void restart(long renewals, long nowMillis) {
        unread = renewals;
        height = chain.height().value();
        nextMillis = renewals > 1 ? nowMillis : Long.MAX_VALUE;
    }

    /** The secrets in the next blocks, if those are due. */
    List<RenewedSecret> read(long nowMillis) {
        if (nowMillis < nextMillis) {
            return List.of();
        }
        List<RenewedSecret> found = new ArrayList<>();
        height = Math.min(height, chain.height().value());
        for (int read = 0; read < READ_AT_ONCE && hasMore(); height--) {
            Optional<Block> block = chain.headerAt(Height.of(height)).flatMap(header -> chain.blockToSend(header.id()));
            if (block.isEmpty()) {
                nextMillis = nowMillis + MISSING_BLOCK_PAUSE_MILLIS;
                return List.copyOf(found);
            }
            List<Transaction> transactions = block.get().transactions();
            for (int i = transactions.size() - 1; i >= 0 && unread > 0; i--) {
                if (transactions.get(i).body().payload() instanceof PayloadV2.RenewSecret renew) {
                    found.add(new RenewedSecret(unread--, renew.secret()));
                }
            }
            read += 1 + transactions.size();
        }
        nextMillis = hasMore() ? nowMillis + PAUSE_MILLIS : Long.MAX_VALUE;
        return List.copyOf(found);
    }

    private boolean hasMore() {
        return unread > 0 && height > 0;
    }

    long nextDeadlineMillis() {
        return nextMillis;
    }
}
