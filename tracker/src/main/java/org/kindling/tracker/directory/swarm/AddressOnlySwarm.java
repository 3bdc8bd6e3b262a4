package org.kindling.tracker.directory.swarm;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.tracker.directory.lease.FastRandom;
import org.kindling.tracker.directory.lease.HashMixer;

/**
 * The members of one swarm: the slots of its peers in one array, partitioned {@linkplain Kind by kind}.
 *
 * <p>Rationale for one partitioned array: the candidates for any client are contiguous, and a swarm with one peer takes
 * about a hundred bytes.
 */
final class AddressOnlySwarm {
    private static final int CAPACITY_MIN = 2;

    final long first;
    final long second;
    final int third;
    final int number;

    private int[] members = new int[CAPACITY_MIN];
    private final int[] ends = new int[Kind.COUNT];
    private int completed;

    AddressOnlySwarm(int number, long first, long second, int third) {
        this.number = number;
        this.first = first;
        this.second = second;
        this.third = third;
    }

    /** The partitions, ordered so that the candidates for any client are contiguous. */
    static final class Kind {
        static final int IPV4_SEEDER = 0;
        static final int IPV4_LEECHER = 1;
        static final int IPV6_LEECHER = 2;
        static final int IPV6_SEEDER = 3;
        static final int COUNT = 4;

        private Kind() {}

        static int of(boolean isIpv4, boolean isSeeder) {
            if (isIpv4) {
                return isSeeder ? IPV4_SEEDER : IPV4_LEECHER;
            }
            return isSeeder ? IPV6_SEEDER : IPV6_LEECHER;
        }
    }

    /** Hashes all 20 bytes. Rationale: attackers choose info-hashes. */
    static long hash(long seed, long first, long second, int third) {
        return HashMixer.of(HashMixer.of(HashMixer.of(seed ^ first) ^ second) + third);
    }

    boolean is(long otherFirst, long otherSecond, int otherThird) {
        return first == otherFirst && second == otherSecond && third == otherThird;
    }

    InfoHash hash() {
        return new InfoHash(Bytes.wrap(ByteBuffer.allocate(InfoHash.SIZE)
                .putLong(first)
                .putLong(second)
                .putInt(third)
                .array()));
    }

    /** The slot of the last member; the swarm must not be empty. */
    int last() {
        return members[size() - 1];
    }

    int size() {
        return ends[Kind.COUNT - 1];
    }

    int size(int kind) {
        return ends[kind] - start(kind);
    }

    int seeders() {
        return size(Kind.IPV4_SEEDER) + size(Kind.IPV6_SEEDER);
    }

    /** How many peers have reported a completed download. */
    int completed() {
        return completed;
    }

    /** Continues the count of the time before the swarm was empty. */
    void continueCount(int earlier) {
        completed = earlier;
    }

    void complete() {
        completed = Math.addExact(completed, completed == Integer.MAX_VALUE ? 0 : 1);
    }

    /** Makes room by moving the first member of each later partition to its end. */
    void add(int slot, int kind, PeerSlots slots) {
        if (size() == members.length) {
            members = Arrays.copyOf(members, members.length + (members.length >> 1) + 1);
        }
        int gap = size();
        for (int later = Kind.COUNT - 1; later > kind; later--) {
            gap = move(start(later), gap, slots);
            ends[later]++;
        }
        ends[kind]++;
        put(slot, gap, slots);
    }

    /** Closes the gap with the last member of the partition, and then of each later one. */
    void remove(int slot, int kind, PeerSlots slots) {
        int gap = slots.position(slot);
        for (int part = kind; part < Kind.COUNT; part++) {
            ends[part]--;
            gap = move(ends[part], gap, slots);
        }
        if (members.length > CAPACITY_MIN && size() < members.length / 4) {
            members = Arrays.copyOf(members, Math.max(CAPACITY_MIN, members.length / 2));
        }
    }

    /**
     * Draws members of these kinds uniformly, or returns all if there are at most {@code countMax}.
     *
     * <p>Takes one member from each of {@code countMax} equal segments, after a random rotation. Rationale: this needs
     * neither additional memory nor writes.
     */
    int[] draw(int fromKind, int toKind, int countMax, RandomGenerator random) {
        int start = start(fromKind);
        int total = ends[toKind] - start;
        if (total <= countMax) {
            return Arrays.copyOfRange(members, start, start + total);
        }
        long segment = ((long) total << Integer.SIZE) / countMax;
        int rotation = FastRandom.below(total, random);
        int[] drawn = new int[countMax];
        for (int i = 0; i < countMax; i++) {
            int from = (int) (i * segment >>> Integer.SIZE);
            int to = (int) ((i + 1) * segment >>> Integer.SIZE);
            int position = from + FastRandom.below(to - from, random) + rotation;
            drawn[i] = members[start + (position < total ? position : position - total)];
        }
        return drawn;
    }

    private int move(int from, int to, PeerSlots slots) {
        if (from != to) {
            put(members[from], to, slots);
        }
        return from;
    }

    private void put(int slot, int position, PeerSlots slots) {
        members[position] = slot;
        slots.position(slot, position);
    }

    private int start(int kind) {
        return kind == 0 ? 0 : ends[kind - 1];
    }
}
