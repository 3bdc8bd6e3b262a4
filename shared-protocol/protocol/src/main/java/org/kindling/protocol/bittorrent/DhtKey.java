package org.kindling.protocol.bittorrent;

import java.util.random.RandomGenerator;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;

/**
 * A 160-bit key of the distributed hash table (BEP 5): the id of a node or an info-hash. The distance of two keys is
 * their exclusive or.
 */
public record DhtKey(Bytes bytes) implements Comparable<DhtKey> {
    private static final int BITS = InfoHash.SIZE * Byte.SIZE;

    public DhtKey {
        Check.argument(bytes.size() == InfoHash.SIZE, "a key has %s bytes, not %s", InfoHash.SIZE, bytes.size());
    }

    public static DhtKey of(InfoHash swarm) {
        return new DhtKey(swarm.bytes());
    }

    public static DhtKey random(RandomGenerator random) {
        return new DhtKey(Bytes.random(random, InfoHash.SIZE));
    }

    /** How many leading bits the keys have in common; all 160 if they are equal. */
    public int sharedBits(DhtKey other) {
        for (int i = 0; i < InfoHash.SIZE; i++) {
            int difference = (bytes.at(i) ^ other.bytes.at(i)) & 0xff;
            if (difference != 0) {
                return i * Byte.SIZE + Integer.numberOfLeadingZeros(difference) - (Integer.SIZE - Byte.SIZE);
            }
        }
        return BITS;
    }

    /** A random key that has exactly this many leading bits in common with this one. */
    public DhtKey near(int sharedBits, RandomGenerator random) {
        Check.argument(sharedBits >= 0 && sharedBits < BITS, "%s shared bits", sharedBits);
        byte[] near = random(random).bytes().toArray();
        for (int bit = 0; bit <= sharedBits; bit++) {
            int mask = 0x80 >>> bit % Byte.SIZE;
            int own = bytes.at(bit / Byte.SIZE) & mask;
            int wanted = bit < sharedBits ? own : own ^ mask;
            near[bit / Byte.SIZE] = (byte) (near[bit / Byte.SIZE] & ~mask | wanted);
        }
        return new DhtKey(Bytes.wrap(near));
    }

    /** Negative if {@code one} is closer to this key than {@code other}. */
    public int compareDistance(DhtKey one, DhtKey other) {
        for (int i = 0; i < InfoHash.SIZE; i++) {
            if (one.bytes.at(i) != other.bytes.at(i)) {
                return ((bytes.at(i) ^ one.bytes.at(i)) & 0xff) - ((bytes.at(i) ^ other.bytes.at(i)) & 0xff);
            }
        }
        return 0;
    }

    @Override
    public int compareTo(DhtKey other) {
        return bytes.compareTo(other.bytes);
    }

    @Override
    public String toString() {
        return bytes.hex();
    }
}
