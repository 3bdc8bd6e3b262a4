package org.kindling.protocol.ledger;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;

/**
 * A validator set: keys in ascending order with their voting weights, whose sum is at most {@link Amount#MAX_UNITS}.
 */
public final class Validators {
    private final Map<PublicKey, Long> weights;
    private final long total;

    private Validators(Map<PublicKey, Long> weights) {
        Amount sum = Amount.ZERO;
        for (long weight : weights.values()) {
            Check.argument(weight >= 0, "the weight %s is negative", weight);
            sum = sum.plus(Amount.of(weight));
        }
        this.weights = Collections.unmodifiableMap(new TreeMap<>(weights));
        this.total = sum.units();
    }

    /**
     * A validator set.
     *
     * @param weights in units of stake
     */
    public static Validators of(Map<PublicKey, Long> weights) {
        return new Validators(weights);
    }

    /** All keys, in ascending order. */
    public List<PublicKey> keys() {
        return List.copyOf(weights.keySet());
    }

    public boolean contains(PublicKey key) {
        return weights.containsKey(key);
    }

    /** The weight of a key; 0 if it is not in the set. */
    public long weightOf(PublicKey key) {
        return weights.getOrDefault(key, 0L);
    }

    /** The total weight of these keys, which must be distinct. */
    public long weightOf(Collection<PublicKey> keys) {
        return keys.stream().mapToLong(this::weightOf).sum();
    }

    /** The total weight of the set. */
    public long total() {
        return total;
    }

    /** Whether a weight is a supermajority: more than two thirds of the total. */
    public boolean isSupermajority(long weight) {
        return 3 * weight > 2 * total;
    }

    /**
     * Whether a weight is at least one third of the total. Two conflicting checkpoints can become final only if
     * validators with that weight break the rules.
     */
    public boolean isThird(long weight) {
        return total > 0 && 3 * weight >= total;
    }

    /** The number of validators in four bytes, then each key with its weight in eight bytes. */
    byte[] encoded() {
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + weights.size() * (PublicKey.SIZE + Long.BYTES));
        out.putInt(weights.size());
        weights.forEach((key, weight) -> out.put(key.toArray()).putLong(weight));
        return out.array();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Validators that && weights.equals(that.weights);
    }

    @Override
    public int hashCode() {
        return weights.hashCode();
    }

    @Override
    public String toString() {
        return weights.size() + " validators of weight " + total;
    }
}
