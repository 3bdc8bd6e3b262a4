package org.kindling.tracker.directory.swarm;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.tracker.directory.lease.HashMixer;

/**
 * The storage of all address-only peers: each peer is an index (slot) into parallel arrays.
 *
 * <p>Rationale: this takes 80 bytes per peer. A million objects would take five times as much, and every garbage
 * collection would visit them.
 *
 * <p>Peers are found by swarm and address through a hash table with a random seed, and linked in the order of their
 * last announce.
 */
final class PeerSlots {
    static final int NONE = -1;

    private static final int CAPACITY_MIN = 64;
    private static final int ROW = 3;
    private static final int GROUP_BIT = 32;
    private static final int PORT_BIT = 16;
    private static final long TRAITS = 0xffff;

    private final int peersMax;
    private final long seed;
    private int capacity;
    private int used;
    private int size;
    private int freed = NONE;
    private int oldest = NONE;
    private int newest = NONE;

    private @Nullable AddressOnlySwarm[] swarms = {};

    /**
     * Three numbers per peer, next to each other so that a lookup reads one cache line: both halves of the address,
     * then group, port and flags.
     */
    private long[] rows = {};

    private byte[] id = {};
    private int[] lastSeenSeconds = {};
    private int[] position = {};
    private int[] older = {};
    private int[] newer = {};

    /** The next slot in the same bucket, or the next free slot. */
    private int[] next = {};

    private int[] table = {};

    PeerSlots(int peersMax, long seed) {
        this.peersMax = peersMax;
        this.seed = seed;
        grow();
    }

    int size() {
        return size;
    }

    boolean isFull() {
        return size >= peersMax;
    }

    /** The peer with the oldest announce, or {@link #NONE}. */
    int oldest() {
        return oldest;
    }

    int find(AddressOnlySwarm swarm, PackedAddress address) {
        int slot = table[bucket(swarm, address.high(), address.low(), address.port())];
        while (slot != NONE && !isAt(slot, swarm, address)) {
            slot = next[slot];
        }
        return slot;
    }

    /** Takes a free slot and makes it the newest. There must be room, and the peer must not be in the table yet. */
    int add(AddressOnlySwarm swarm, PackedAddress address, int group, int atSeconds) {
        int slot = takeFree();
        swarms[slot] = swarm;
        rows[ROW * slot] = address.high();
        rows[ROW * slot + 1] = address.low();
        rows[ROW * slot + 2] = (long) group << GROUP_BIT | (long) address.port() << PORT_BIT;
        chain(slot);
        size++;
        append(slot, atSeconds);
        return slot;
    }

    /** Sets the properties that can change with each announce. */
    void describe(int slot, PeerId peerId, Zone zone, boolean isSeeder) {
        peerId.bytes().writeTo(ByteBuffer.wrap(id, slot * PeerId.SIZE, PeerId.SIZE));
        long traits = (long) zone.depth() << 1 | (isSeeder ? 1 : 0);
        rows[ROW * slot + 2] = rows[ROW * slot + 2] & ~TRAITS | traits;
    }

    /** Makes the peer the newest. */
    void renew(int slot, int atSeconds) {
        unlink(slot);
        append(slot, atSeconds);
    }

    void remove(int slot) {
        unchain(slot);
        unlink(slot);
        swarms[slot] = null;
        next[slot] = freed;
        freed = slot;
        size--;
    }

    AddressOnlySwarm swarm(int slot) {
        AddressOnlySwarm swarm = swarms[slot];
        if (swarm == null) {
            throw new InvariantBroken("slot " + slot + " is empty");
        }
        return swarm;
    }

    PackedAddress address(int slot) {
        return new PackedAddress(rows[ROW * slot], rows[ROW * slot + 1], port(slot));
    }

    Bytes id(int slot) {
        return Bytes.wrap(Arrays.copyOfRange(id, slot * PeerId.SIZE, (slot + 1) * PeerId.SIZE));
    }

    boolean isSeeder(int slot) {
        return (rows[ROW * slot + 2] & 1) != 0;
    }

    Zone zone(int slot) {
        return Zone.atDepth((int) (rows[ROW * slot + 2] & TRAITS) >> 1);
    }

    /** A hash of the address group. */
    int group(int slot) {
        return (int) (rows[ROW * slot + 2] >> GROUP_BIT);
    }

    int lastSeenSeconds(int slot) {
        return lastSeenSeconds[slot];
    }

    /** The position in the member array of the swarm. */
    int position(int slot) {
        return position[slot];
    }

    void position(int slot, int newPosition) {
        position[slot] = newPosition;
    }

    private boolean isAt(int slot, AddressOnlySwarm swarm, PackedAddress address) {
        return swarms[slot] == swarm
                && rows[ROW * slot] == address.high()
                && rows[ROW * slot + 1] == address.low()
                && port(slot) == address.port();
    }

    private int port(int slot) {
        return (char) (rows[ROW * slot + 2] >> PORT_BIT);
    }

    private int takeFree() {
        if (freed != NONE) {
            int slot = freed;
            freed = next[slot];
            return slot;
        }
        if (used == capacity) {
            grow();
        }
        return used++;
    }

    private void append(int slot, int atSeconds) {
        lastSeenSeconds[slot] = atSeconds;
        older[slot] = newest;
        newer[slot] = NONE;
        if (newest == NONE) {
            oldest = slot;
        } else {
            newer[newest] = slot;
        }
        newest = slot;
    }

    private void unlink(int slot) {
        if (older[slot] == NONE) {
            oldest = newer[slot];
        } else {
            newer[older[slot]] = newer[slot];
        }
        if (newer[slot] == NONE) {
            newest = older[slot];
        } else {
            older[newer[slot]] = older[slot];
        }
    }

    private void chain(int slot) {
        int bucket = bucket(slot);
        next[slot] = table[bucket];
        table[bucket] = slot;
    }

    private void unchain(int slot) {
        int bucket = bucket(slot);
        if (table[bucket] == slot) {
            table[bucket] = next[slot];
            return;
        }
        int before = table[bucket];
        while (next[before] != slot) {
            before = next[before];
        }
        next[before] = next[slot];
    }

    private int bucket(int slot) {
        return bucket(swarm(slot), rows[ROW * slot], rows[ROW * slot + 1], port(slot));
    }

    private int bucket(AddressOnlySwarm swarm, long addressHigh, long addressLow, int addressPort) {
        long hash = AddressOnlySwarm.hash(seed, swarm.first, swarm.second, swarm.third);
        hash = HashMixer.of(hash ^ addressHigh);
        hash = HashMixer.of(hash ^ addressLow);
        return (int) HashMixer.of(hash + addressPort) & (table.length - 1);
    }

    /**
     * Grows by half to limit unused space, and copies one array after another so that only one exists twice at a time.
     */
    private void grow() {
        capacity = Math.min(peersMax, Math.max(CAPACITY_MIN, capacity + capacity / 2));
        swarms = Arrays.copyOf(swarms, capacity);
        rows = Arrays.copyOf(rows, ROW * capacity);
        id = Arrays.copyOf(id, capacity * PeerId.SIZE);
        lastSeenSeconds = Arrays.copyOf(lastSeenSeconds, capacity);
        position = Arrays.copyOf(position, capacity);
        older = Arrays.copyOf(older, capacity);
        newer = Arrays.copyOf(newer, capacity);
        next = Arrays.copyOf(next, capacity);
        table = new int[Integer.highestOneBit(capacity)];
        Arrays.fill(table, NONE);
        for (int slot = 0; slot < used; slot++) {
            chain(slot);
        }
    }
}
