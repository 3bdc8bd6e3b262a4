package org.kindling.peer.core.chain.register;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Transaction;

/**
 * Consecutive payments to another ledger.
 *
 * @param previous the digest before them
 * @param before the running total then
 */
public record SentPayments(Hash previous, long before, List<SentPayments.Sent> payments) {
    public static final SentPayments EMPTY = new SentPayments(Hash.ZERO, 0, List.of());

    /** The most bytes of payments in a claim, which leaves half of a transaction for the evidence. */
    private static final int BATCH_BYTES_MAX = Transaction.BYTES_MAX / 2;

    private static final int FRAMING_BYTES = 3;

    /**
     * @param total of the outbox with this payment, as is the digest
     * @param transaction for an inherited payment, the part of the fork
     */
    public record Sent(
            Remittance payment,
            String payeeName,
            long total,
            Hash digest,
            Hash transaction,
            Height height,
            long timeMillis) {}

    public SentPayments {
        payments = List.copyOf(payments);
    }

    /** The digest at a running total; empty if that is not the one before or after any of these payments. */
    public Optional<Hash> digestAt(long total) {
        return total == before
                ? Optional.of(previous)
                : payments.stream()
                        .filter(sent -> sent.total() == total)
                        .map(Sent::digest)
                        .findFirst();
    }

    /** The payments after a running total and up to a block, in batches that each fit a claim. */
    public List<Remittance.Batch> batches(long after, Height last, int most) {
        List<Remittance.Batch> batches = new ArrayList<>();
        List<Remittance> next = new ArrayList<>();
        Hash digest = previous;
        long total = before;
        int bytes = 0;
        for (Sent sent : payments) {
            if (sent.total() <= after) {
                digest = sent.digest();
                total = sent.total();
                continue;
            }
            int size = sent.payment().encoded().length + FRAMING_BYTES;
            if (bytes + size > BATCH_BYTES_MAX || next.size() == Remittance.Batch.PAYMENTS_MAX) {
                Remittance.Batch full = new Remittance.Batch(digest, total, next);
                batches.add(full);
                digest = full.digest();
                total = full.after();
                next.clear();
                bytes = 0;
            }
            if (sent.height().isAbove(last) || batches.size() == most) {
                break;
            }
            next.add(sent.payment());
            bytes += size;
        }
        if (!next.isEmpty()) {
            batches.add(new Remittance.Batch(digest, total, next));
        }
        return batches;
    }

    /** All after a running total. */
    public List<Remittance.Batch> batches(long after) {
        return batches(
                after, payments.isEmpty() ? Height.GENESIS : payments.getLast().height(), Integer.MAX_VALUE);
    }
}
