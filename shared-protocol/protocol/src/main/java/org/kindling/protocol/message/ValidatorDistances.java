package org.kindling.protocol.message;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Over how many links the sender reaches each validator that could vote now: a distance vector, as in RIP (RFC 2453).
 *
 * @param toSilentPeer links to the nearest peer that sends no distances, or {@link #UNREACHABLE}
 * @param toValidators by {@link #idOf}, {@link #asBeginner} or {@link #asWaiting}; 0 for the sender's key. Unreachable
 *     ones are left out
 */
public record ValidatorDistances(int toSilentPeer, Map<Long, Integer> toValidators) {
    /** The distance that stands for no path. */
    public static final int UNREACHABLE = 16;

    /** The most validators in one message. */
    public static final int VALIDATORS_MAX = 256;

    /** Of a peer that reaches nothing. */
    public static final ValidatorDistances NONE = new ValidatorDistances(UNREACHABLE, Map.of());

    private static final int ENTRY_BYTES = Long.BYTES + 1;

    public ValidatorDistances {
        Check.argument(toValidators.size() <= VALIDATORS_MAX, "distances of more than %s validators", VALIDATORS_MAX);
        Check.argument(
                toSilentPeer >= 1
                        && toSilentPeer <= UNREACHABLE
                        && toValidators.values().stream().allMatch(links -> links >= 0 && links < UNREACHABLE),
                "a distance is out of range");
        Map<Long, Integer> sorted = new TreeMap<>(Long::compareUnsigned);
        sorted.putAll(toValidators);
        toValidators = Collections.unmodifiableMap(sorted);
    }

    /** The first eight bytes of the key. */
    public static long idOf(PublicKey validator) {
        return ByteBuffer.wrap(validator.toArray()).getLong();
    }

    /** The id of a validator that cannot vote yet, because it does not know whether its key has signed before. */
    public static long asBeginner(long id) {
        return ~id;
    }

    /** The id of a validator that is no beginner, and cannot vote until it knows all that its key has signed. */
    public static long asWaiting(long id) {
        return id ^ Long.MIN_VALUE;
    }

    /** @throws IllegalArgumentException if the bytes are not the one encoding of some distances */
    public static ValidatorDistances decode(Bytes encoded) {
        Check.argument(
                encoded.size() % ENTRY_BYTES == 1 && encoded.size() / ENTRY_BYTES <= VALIDATORS_MAX,
                "distances of %s bytes",
                encoded.size());
        ByteBuffer in = ByteBuffer.wrap(encoded.toArray());
        int toSilentPeer = in.get();
        Map<Long, Integer> toValidators = new TreeMap<>();
        while (in.hasRemaining()) {
            toValidators.put(in.getLong(), (int) in.get());
        }
        ValidatorDistances read = new ValidatorDistances(toSilentPeer, toValidators);
        Check.argument(read.encoded().equals(encoded), "the validators are not in ascending order");
        return read;
    }

    /** All bytes of the distances. */
    public Bytes encoded() {
        ByteBuffer out =
                ByteBuffer.allocate(1 + ENTRY_BYTES * toValidators.size()).put((byte) toSilentPeer);
        toValidators.forEach((id, links) -> out.putLong(id).put(links.byteValue()));
        return Bytes.wrap(out.array());
    }
}
