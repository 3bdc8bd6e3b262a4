package org.kindling.peer.lab.compare;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Creates pairs of payments with the same nonce, of which a ledger can hold only one, and follows them through the
 * answers and the final blocks of one network. Thread-safe.
 */
public final class DoubleSpends {
    private static final Height EXPIRY = Height.of(100_000);

    /** What has become of one of the two payments. */
    public enum Fate {
        NOT_ACCEPTED,
        ACCEPTED,
        FINAL,
        /** It was accepted, and then the other one became final. */
        UNDONE
    }

    /**
     * @param attempts pairs of payments
     * @param acceptedTwice pairs of which both were accepted
     * @param undone payments
     */
    public record Counts(int attempts, int acceptedTwice, int undone) {}

    private record Pair(Hash one, Hash other) {}

    private final NetworkSpec spec;
    private final KeyPair payer;
    private final List<Pair> pairs = new ArrayList<>();
    private final Set<Hash> signed = new HashSet<>();
    private final Set<Hash> accepted = new HashSet<>();
    private final Set<Hash> finalised = new HashSet<>();

    /** @param payer a funded account that makes no other payments */
    public DoubleSpends(NetworkSpec spec, KeyPair payer) {
        this.spec = spec;
        this.payer = payer;
    }

    public Address payer() {
        return Address.of(payer.publicKey());
    }

    /** Signs a payment to each of two different payees. Their fees are equal, so that neither replaces the other. */
    public synchronized List<Transaction> attempt(long nonce, KeyPair onePayee, KeyPair otherPayee) {
        Transaction one = payment(nonce, onePayee);
        Transaction other = payment(nonce, otherPayee);
        pairs.add(new Pair(one.id(), other.id()));
        signed.addAll(List.of(one.id(), other.id()));
        return List.of(one, other);
    }

    /** The amount differs between attempts, so that one after a failed one has other ids. */
    private Transaction payment(long nonce, KeyPair payee) {
        Payload transfer = Payload.Transfer.to(Address.of(payee.publicKey()), Amount.of(1L + pairs.size()));
        return new TransactionBody(spec.id(), spec.rulesId(), payer.publicKey(), nonce, Amount.of(1), EXPIRY, transfer)
                .sign(payer);
    }

    /** A peer or the server has acknowledged this payment; those of other accounts are ignored. */
    public synchronized void accepted(Hash payment) {
        if (signed.contains(payment)) {
            accepted.add(payment);
        }
    }

    public synchronized void update(ChainWatch.Progress progress) {
        progress.newlyFinal().stream().filter(signed::contains).forEach(finalised::add);
    }

    /** The fates of the two payments of each attempt. */
    public synchronized List<List<Fate>> fates() {
        return pairs.stream()
                .map(pair -> List.of(fate(pair.one(), pair.other()), fate(pair.other(), pair.one())))
                .toList();
    }

    private Fate fate(Hash payment, Hash rival) {
        if (finalised.contains(payment)) {
            return Fate.FINAL;
        }
        if (!accepted.contains(payment)) {
            return Fate.NOT_ACCEPTED;
        }
        return finalised.contains(rival) ? Fate.UNDONE : Fate.ACCEPTED;
    }

    public Counts counts() {
        List<List<Fate>> fates = fates();
        return new Counts(
                fates.size(),
                (int) fates.stream()
                        .filter(two -> !two.contains(Fate.NOT_ACCEPTED))
                        .count(),
                (int) fates.stream().filter(two -> two.contains(Fate.UNDONE)).count());
    }
}
