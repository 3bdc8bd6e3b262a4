package org.kindling.protocol.ledger;

import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Signature;

/**
 * A direct-mapped cache of small transactions by their whole encoding, signature included, shared by all threads.
 *
 * <p>Rationale: gossip delivers a transaction once from each mesh member, and only the first copy needs to be decoded
 * and hashed. Copies that are chosen to collide cost no more than they would without the cache.
 */
final class RecentTransactions {
    /** A power of two: the transactions of a second at full load. A full cache takes less than 3 MiB. */
    private static final int PLACES = 2_048;

    private static final int BYTES_MAX = 512;

    /** Needs no lock: a transaction is safe to publish without one, and a stale entry is only a miss. */
    private static final @Nullable Transaction[] RECENT = new Transaction[PLACES];

    private RecentTransactions() {}

    /** As {@link LedgerReader#ownTransaction}; usually the same object for equal bytes. */
    static Transaction decode(byte[] bytes) throws MalformedException {
        if (bytes.length < Signature.SIZE || bytes.length > BYTES_MAX) {
            return LedgerReader.ownTransaction(bytes);
        }
        Bytes encoded = Bytes.wrap(bytes);
        int place = encoded.intAt(bytes.length - Signature.SIZE) & (PLACES - 1);
        Transaction transaction = RECENT[place];
        if (transaction == null || !transaction.encoded().equals(encoded)) {
            transaction = LedgerReader.ownTransaction(bytes);
            RECENT[place] = transaction;
        }
        return transaction;
    }
}
