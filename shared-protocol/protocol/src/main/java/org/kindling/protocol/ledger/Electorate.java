package org.kindling.protocol.ledger;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * The validators that decide on the checkpoints of one block: the current set and the one before the last change. A
 * supermajority needs more than two thirds of each.
 *
 * <p>Rationale: a validator change takes effect when a block includes the votes that finalise it, so two children of
 * the same parent can have different current sets. If each set alone could finalise its child, both could become final
 * although no validator broke a rule. Since both sets are required, the previous validators must have signed both
 * children, which is slashable (Buterin and Griffith 2017 §3.1).
 *
 * @param before equal to {@code now} once a checkpoint is final that the new validators helped to decide
 */
public record Electorate(Validators now, Validators before) {
    /** The electorate of a validator set that has not changed. */
    public static Electorate of(Validators validators) {
        return new Electorate(validators, validators);
    }

    public boolean contains(PublicKey validator) {
        return now.contains(validator) || before.contains(validator);
    }

    /** All keys that may vote, in ascending order. */
    public List<PublicKey> keys() {
        TreeSet<PublicKey> keys = new TreeSet<>(now.keys());
        keys.addAll(before.keys());
        return List.copyOf(keys);
    }

    /** Whether these signers, which must be distinct, hold more than two thirds of the weight in both sets. */
    public boolean isSupermajority(Collection<PublicKey> signers) {
        return now.isSupermajority(now.weightOf(signers)) && before.isSupermajority(before.weightOf(signers));
    }

    /** A hash of both sets; equal only for equal electorates. */
    public Hash root() {
        return Hash.tagged(Domain.ELECTORATE, now.encoded(), before.encoded());
    }
}
