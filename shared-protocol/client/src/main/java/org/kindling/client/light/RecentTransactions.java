package org.kindling.client.light;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.kindling.client.internal.PeerReply;
import org.kindling.protocol.ledger.Transaction;

/**
 * The transactions of one account that were just acknowledged.
 *
 * <p>Rationale: after a change of peers, the new one may lack them, and would give their nonces to the next payments.
 */
final class RecentTransactions {
    /** After 20 seconds a peer may have dropped one, and its payer may have paid anew; see docs/decisions/0022. */
    static final Duration REPEATABLE = Duration.ofSeconds(14);

    private final Map<Long, Offered> byNonce = new ConcurrentHashMap<>();
    private final LongSupplier clockMillis;

    private record Offered(Transaction transaction, long millis) {}

    /** @param clockMillis goes on while the machine sleeps */
    RecentTransactions(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /** @param offeredMillis when the request began that was acknowledged */
    void add(Transaction transaction, long offeredMillis) {
        byNonce.values().removeIf(this::isOld);
        byNonce.put(transaction.body().nonce(), new Offered(transaction, offeredMillis));
    }

    /**
     * Gives a peer those from its next nonce on.
     *
     * @return whether it lacked any
     * @throws IOException if it may still lack one that it would take
     */
    boolean handOver(long nextNonce, Function<Transaction, PeerReply> peer) throws IOException {
        for (long nonce = nextNonce; ; nonce++) {
            Offered known = byNonce.get(nonce);
            if (known == null || isOld(known)) {
                return nonce > nextNonce;
            }
            if (peer.apply(known.transaction()) instanceof PeerReply.Failed failed) {
                if (failed.reason() == PeerReply.Reason.REFUSED) {
                    byNonce.remove(nonce);
                    return true;
                }
                if (failed.reason() != PeerReply.Reason.OUT_OF_TURN) {
                    throw failed.failure();
                }
            }
        }
    }

    private boolean isOld(Offered offered) {
        return Math.abs(clockMillis.getAsLong() - offered.millis()) >= REPEATABLE.toMillis();
    }
}
