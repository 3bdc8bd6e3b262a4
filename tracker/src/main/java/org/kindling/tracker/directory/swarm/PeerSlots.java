package org.kindling.tracker.directory.swarm;

import java.nio.ByteBuffer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.tracker.directory.lease.HashMixer;
import org.kindling.tracker.directory.lease.HashedRows;
import org.kindling.tracker.directory.lease.PackedRows;
import org.kindling.tracker.directory.lease.PackedRows.Field;

/**
 * The storage of all address-only peers. Each is a row (slot), of 45 bytes with room for a million; an IPv6 address
 * takes 16 more.
 *
 * <p>Peers are found by swarm and address, and linked in the order of their last announce.
 */
final class PeerSlots {
    static final int NONE = PackedRows.NONE;

    /** The first bytes of a row: of a peer id, of an IPv6 address, or a whole contact. */
    private static final Field HIGH = Field.START.then(Long.SIZE);

    private static final Field LOW = HIGH.then(Long.SIZE);
    private static final Field ID_END = LOW.then(Integer.SIZE);
    private static final Field SEEN_SECONDS = ID_END.then(Integer.SIZE);
    private static final Field IS_SEEDER = SEEN_SECONDS.then(1);

    /** The IPv4 address, or the row of the IPv6 address. From here on, the fields of {@link #contacts}. */
    private static final Field HOST = Field.START.then(Integer.SIZE);

    private static final Field PORT = HOST.then(Short.SIZE);
    private static final Field IS_IPV4 = PORT.then(1);
    private static final Field ZONE = IS_IPV4.then(2);
    private static final Field GROUP = ZONE.then(13);

    private final int peersMax;
    private final long seed;
    private final Field swarmNumber;
    private final Field position;
    private final Field older;
    private final Field newer;
    private final HashedRows rows;

    /** The eight bytes of each slot that a reply reads, apart from the rest so that more fit into a cache. */
    private final PackedRows contacts;

    private final PackedRows ipv6;
    private int oldest = NONE;
    private int newest = NONE;

    PeerSlots(int peersMax, long seed) {
        this.peersMax = peersMax;
        this.seed = seed;
        this.swarmNumber = IS_SEEDER.thenUpTo(peersMax);
        this.position = swarmNumber.thenUpTo(peersMax);
        this.older = position.thenUpTo(peersMax);
        this.newer = older.thenUpTo(peersMax);
        this.rows = new HashedRows(peersMax, newer, slot -> hash(swarm(slot), address(slot)));
        this.contacts = new PackedRows(peersMax, GROUP);
        this.ipv6 = new PackedRows(peersMax, LOW);
    }

    int size() {
        return rows.size();
    }

    boolean isFull() {
        return size() >= peersMax;
    }

    /** The peer with the oldest announce, or {@link #NONE}. */
    int oldest() {
        return oldest;
    }

    int find(int swarm, PackedAddress address) {
        return rows.find(
                hash(swarm, address),
                slot -> swarm(slot) == swarm && address(slot).equals(address));
    }

    /** Takes a free slot and makes it the newest. There must be room, and the peer must not be in the table yet. */
    int add(int swarm, PackedAddress address, int group, int atSeconds) {
        int host = address.isIpv4() ? (int) address.low() : ipv6.add();
        if (!address.isIpv4()) {
            ipv6.write(host, HIGH, address.high());
            ipv6.write(host, LOW, address.low());
        }
        int slot = rows.add();
        contacts.add(); // the same number
        rows.write(slot, swarmNumber, swarm);
        contacts.write(slot, IS_IPV4, address.isIpv4() ? 1 : 0);
        contacts.write(slot, HOST, host);
        contacts.write(slot, PORT, address.port());
        contacts.write(slot, GROUP, HashMixer.of(seed ^ group));
        rows.index(slot);
        append(slot, atSeconds);
        return slot;
    }

    /** Sets the properties that can change with each announce. */
    void describe(int slot, PeerId peerId, Zone zone, boolean isSeeder) {
        rows.write(slot, HIGH, peerId.bytes().longAt(0));
        rows.write(slot, LOW, peerId.bytes().longAt(Long.BYTES));
        rows.write(slot, ID_END, peerId.bytes().intAt(2 * Long.BYTES));
        contacts.write(slot, ZONE, zone.depth());
        rows.write(slot, IS_SEEDER, isSeeder ? 1 : 0);
    }

    /** Makes the peer the newest. */
    void renew(int slot, int atSeconds) {
        join(rows.link(slot, older), rows.link(slot, newer));
        append(slot, atSeconds);
    }

    void remove(int slot) {
        int host = (int) contacts.read(slot, IS_IPV4) == 1 ? NONE : (int) contacts.read(slot, HOST);
        join(rows.link(slot, older), rows.link(slot, newer));
        rows.remove(slot);
        contacts.remove(slot);
        if (host != NONE) {
            ipv6.remove(host);
        }
    }

    /** Its number in {@link AddressOnlySwarms}. */
    int swarm(int slot) {
        return number(slot, swarmNumber);
    }

    PackedAddress address(int slot) {
        long endpoint = contacts.read(slot, HIGH);
        int host = (int) endpoint;
        boolean isIpv4 = (endpoint >> IS_IPV4.firstBit() & 1) == 1;
        long high = isIpv4 ? 0 : ipv6.read(host, HIGH);
        long low = isIpv4 ? PackedAddress.mapped(host) : ipv6.read(host, LOW);
        return new PackedAddress(high, low, (char) (endpoint >> PORT.firstBit()));
    }

    Bytes id(int slot) {
        return Bytes.wrap(ByteBuffer.allocate(PeerId.SIZE)
                .putLong(rows.read(slot, HIGH))
                .putLong(rows.read(slot, LOW))
                .putInt(number(slot, ID_END))
                .array());
    }

    boolean isSeeder(int slot) {
        return number(slot, IS_SEEDER) == 1;
    }

    Zone zone(int slot) {
        return Zone.atDepth((int) contacts.read(slot, ZONE));
    }

    /** A hash of the address group. */
    int group(int slot) {
        return (int) contacts.read(slot, GROUP);
    }

    int lastSeenSeconds(int slot) {
        return number(slot, SEEN_SECONDS);
    }

    /** The position in the member array of the swarm. */
    int position(int slot) {
        return number(slot, position);
    }

    void position(int slot, int newPosition) {
        rows.write(slot, position, newPosition);
    }

    private int number(int slot, Field field) {
        return (int) rows.read(slot, field);
    }

    private void append(int slot, int atSeconds) {
        rows.write(slot, SEEN_SECONDS, atSeconds);
        join(newest, slot);
        join(slot, NONE);
    }

    /** Makes two slots neighbours in the order of announces; {@link #NONE} is an end. */
    private void join(int before, int after) {
        if (before == NONE) {
            oldest = after;
        } else {
            rows.link(before, newer, after);
        }
        if (after == NONE) {
            newest = before;
        } else {
            rows.link(after, older, before);
        }
    }

    private long hash(int swarm, PackedAddress address) {
        return AddressOnlySwarm.hash(HashMixer.of(seed ^ swarm), address.high(), address.low(), address.port());
    }
}
