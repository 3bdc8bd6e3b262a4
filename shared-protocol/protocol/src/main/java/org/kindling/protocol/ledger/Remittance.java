package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.membership.Grant;

/**
 * A payment to an account of another ledger, which learns just this.
 *
 * @param payerName the name of that member in its own ledger, or empty
 * @param reference as in a {@link PaymentReference}; empty for none
 */
public record Remittance(Address payer, String payerName, Address payee, Amount amount, String reference) {

    /**
     * Consecutive payments of an outbox, which is the hash chain of all that one side of a partnership has sent.
     *
     * @param previous the digest of the outbox before them; zero at first
     * @param before its running total then
     */
    public record Batch(Hash previous, long before, List<Remittance> payments) {
        public static final Batch NONE = new Batch(Hash.ZERO, 0, List.of());

        public static final int PAYMENTS_MAX = 256;

        public Batch {
            payments = List.copyOf(payments);
            Check.argument(payments.size() <= PAYMENTS_MAX, "a batch has at most %s payments", PAYMENTS_MAX);
            Pledge.requireTotal(before);
            Pledge.requireTotal(before + sum(payments));
        }

        private static long sum(List<Remittance> payments) {
            return payments.stream()
                    .mapToLong(payment -> payment.amount.units())
                    .sum();
        }

        public long units() {
            return sum(payments);
        }

        /** The running total after them. */
        public long after() {
            return before + units();
        }

        /** The digest of the outbox after them. */
        public Hash digest() {
            Hash digest = previous;
            for (Remittance payment : payments) {
                digest = payment.after(digest);
            }
            return digest;
        }

        /** Those that follow a running total; empty if that is not the one before or after any of them. */
        public Optional<Batch> from(long total) {
            for (int count = 0; count <= payments.size(); count++) {
                Batch head = new Batch(previous, before, payments.subList(0, count));
                if (head.after() == total) {
                    return Optional.of(new Batch(head.digest(), total, payments.subList(count, payments.size())));
                }
            }
            return Optional.empty();
        }
    }

    public Remittance {
        Check.argument(!amount.isZero(), "a payment of zero units");
        Pledge.requireTotal(amount.units());
        Grant.requireName(payerName);
        if (!reference.isEmpty()) {
            PaymentReference.requireText(reference);
        }
    }

    public byte[] encoded() {
        return PledgeCodec.toSchema(this).toByteArray();
    }

    /** The digest of an outbox to which this is added. */
    public Hash after(Hash previous) {
        return Pledge.Tag.OUTBOX.of(previous.toArray(), encoded());
    }
}
