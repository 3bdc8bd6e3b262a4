package org.kindling.tracker.directory.swarm;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.AddressFamily;
import org.kindling.protocol.bittorrent.CompactPeers;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.SwarmPeer;
import org.kindling.tracker.directory.BareLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.SwarmRule;
import org.kindling.tracker.directory.lease.AnnounceRejection;
import org.kindling.tracker.directory.lease.HostTally;
import org.kindling.tracker.directory.swarm.AddressOnlySwarm.Kind;

/**
 * The address-only peers of all swarms. Removes those that expire, and evicts others when the limits are reached.
 *
 * <p>Such a peer has no proven identity, only a proven address: the source of its request. So it is identified by
 * address and port, whatever peer id it sends.
 */
public final class AddressOnlyPeers {
    private final BareLimits limits;
    private final GroupRule groups;
    private final RandomGenerator random;
    private final PeerSlots slots;
    private final AddressOnlySwarms swarms;
    private final HostTally hosts;
    private final HostTally subnets;
    /** The completed downloads of swarms that have no peer now. */
    private final Map<InfoHash, Integer> completedOfEmpty;

    public AddressOnlyPeers(BareLimits limits, GroupRule groups, RandomGenerator random) {
        this.limits = limits;
        this.groups = groups;
        this.random = random;
        this.slots = new PeerSlots(limits.peersMax(), random.nextLong());
        this.swarms = new AddressOnlySwarms(limits.peersMax(), random.nextLong());
        this.hosts = new HostTally(limits.peersMax(), random.nextLong());
        this.subnets = new HostTally(limits.peersMax(), random.nextLong());
        this.completedOfEmpty = new BoundedMap<>(limits.emptySwarmsMax());
    }

    public int size() {
        return slots.size();
    }

    int swarms() {
        return swarms.size();
    }

    Optional<AddressOnlySwarm> find(InfoHash hash) {
        return swarms.find(hash);
    }

    /**
     * Lists, renews or removes the peer. A peer with an address that must not be given to others is not listed. Returns
     * why the limits allow no other peer of this address, if they do not.
     */
    public Optional<AnnounceRejection> announce(SwarmRequest ask, long nowMillis) {
        PackedAddress address = ask.address();
        int slot = slot(ask);
        if (ask.announce().event() == SwarmEvent.STOPPED) {
            remove(slot);
            return Optional.empty();
        }
        if (slot != PeerSlots.NONE) {
            renew(slot, ask, nowMillis);
            return Optional.empty();
        }
        return address.ip().isOpenToHearsay(address.port()) ? list(ask, address, nowMillis) : Optional.empty();
    }

    /** Counts the download of a peer whose first announce here says that it has completed it. */
    void countFirstAnnounce(SwarmRequest ask) {
        int slot = slot(ask);
        if (slot != PeerSlots.NONE) {
            swarms.at(slots.swarm(slot)).complete();
        }
    }

    /** How many downloads were completed in a swarm that has no peer now. */
    int completedOfEmpty(InfoHash hash) {
        return completedOfEmpty.getOrDefault(hash, 0);
    }

    boolean lists(SwarmRequest ask) {
        return slot(ask) != PeerSlots.NONE;
    }

    /**
     * Whether the update is at least as recent as the entry of the peer. The departure of an unknown peer is ignored.
     */
    boolean isCurrent(SwarmRequest ask, long atMillis) {
        int slot = slot(ask);
        return slot == PeerSlots.NONE
                ? ask.announce().event() != SwarmEvent.STOPPED
                : seconds(atMillis) - slots.lastSeenSeconds(slot) >= 0;
    }

    private int slot(SwarmRequest ask) {
        return swarms.find(ask.announce().infoHash())
                .map(known -> slots.find(known.number, ask.address()))
                .orElse(PeerSlots.NONE);
    }

    void dropExpired(long nowMillis) {
        long leaseSeconds = limits.rhythm().leaseMillis() / 1_000;
        while (slots.oldest() != PeerSlots.NONE
                && seconds(nowMillis) - slots.lastSeenSeconds(slots.oldest()) >= leaseSeconds) {
            remove(slots.oldest());
        }
    }

    /** Forgets a swarm with its peers and its count. */
    void drop(InfoHash hash) {
        swarms.find(hash).ifPresent(swarm -> {
            while (swarm.size() > 0) {
                remove(swarm.last());
            }
        });
        completedOfEmpty.remove(hash);
    }

    /** Removes the peers of all swarms that are not served. */
    void retain(SwarmRule served) {
        swarms.all().stream()
                .map(AddressOnlySwarm::hash)
                .filter(hash -> !served.serves(hash))
                .forEach(this::drop);
        completedOfEmpty.keySet().removeIf(hash -> !served.serves(hash));
    }

    /** The number of peers of the kinds that the reply may contain, including those that the client cannot dial. */
    int eligible(AddressOnlySwarm swarm, SwarmRequest ask) {
        int count = 0;
        for (int kind = fromKind(ask); kind <= toKind(ask); kind++) {
            count += swarm.size(kind);
        }
        return count;
    }

    List<SwarmPeer> sample(AddressOnlySwarm swarm, SwarmRequest ask, int want) {
        int own = slots.find(swarm.number, ask.address());
        Zone zone = ask.zone();
        int[] named = AddressOnlySample.of(
                slots,
                countMax -> swarm.draw(fromKind(ask), toKind(ask), countMax, random),
                slot -> slot != own && zone.reaches(slots.zone(slot)),
                want,
                random);
        if (!ask.isNamingIds() && ask.reach() != SwarmRequest.Reach.BOTH) {
            return compact(named, ask.reach() == SwarmRequest.Reach.IPV4 ? AddressFamily.IPV4 : AddressFamily.IPV6);
        }
        SwarmPeer[] peers = new SwarmPeer[named.length];
        for (int i = 0; i < named.length; i++) {
            peers[i] = peer(named[i], ask);
        }
        return List.of(peers);
    }

    private CompactPeers compact(int[] named, AddressFamily family) {
        byte[] bytes = new byte[family.peerBytes() * named.length];
        ByteBuffer out = ByteBuffer.wrap(bytes);
        for (int slot : named) {
            slots.address(slot).writeTo(out);
        }
        return new CompactPeers(Bytes.wrap(bytes), family);
    }

    private Optional<AnnounceRejection> list(SwarmRequest ask, PackedAddress address, long nowMillis) {
        Zone zone = ask.zone();
        Optional<AnnounceRejection> limitReached = zone == Zone.PUBLIC ? limitReached(address) : Optional.empty();
        if (limitReached.isPresent()) {
            return limitReached;
        }
        if (slots.isFull()) {
            remove(slots.oldest());
        }
        InfoHash hash = ask.announce().infoHash();
        AddressOnlySwarm swarm = swarms.find(hash).orElseGet(() -> addSwarm(hash));
        int group = groups.groupOf(ask.seen()).hashCode();
        int slot = slots.add(swarm.number, address, group, seconds(nowMillis));
        slots.describe(slot, ask.announce().peerId(), zone, ask.isSeeder());
        swarm.add(slot, Kind.of(address.isIpv4(), ask.isSeeder()), slots);
        if (zone == Zone.PUBLIC) {
            hosts.add(address.hostKey());
            subnets.add(address.subnetKey());
        }
        return Optional.empty();
    }

    private AddressOnlySwarm addSwarm(InfoHash hash) {
        AddressOnlySwarm swarm = swarms.add(hash);
        swarm.continueCount(completedOfEmpty(hash));
        completedOfEmpty.remove(hash);
        return swarm;
    }

    private Optional<AnnounceRejection> limitReached(PackedAddress address) {
        if (hosts.count(address.hostKey()) >= limits.peersPerHostMax()) {
            return Optional.of(AnnounceRejection.TOO_MANY_OF_ONE_HOST);
        }
        return subnets.count(address.subnetKey()) >= limits.peersPerNeighbourhoodMax()
                ? Optional.of(AnnounceRejection.TOO_MANY_OF_ONE_NEIGHBOURHOOD)
                : Optional.empty();
    }

    private void renew(int slot, SwarmRequest ask, long nowMillis) {
        AddressOnlySwarm swarm = swarms.at(slots.swarm(slot));
        if (ask.announce().event() == SwarmEvent.COMPLETED && !slots.isSeeder(slot)) {
            swarm.complete();
        }
        int before = kind(slot);
        slots.describe(slot, ask.announce().peerId(), slots.zone(slot), ask.isSeeder());
        if (kind(slot) != before) {
            swarm.remove(slot, before, slots);
            swarm.add(slot, kind(slot), slots);
        }
        slots.renew(slot, seconds(nowMillis));
    }

    private void remove(int slot) {
        if (slot == PeerSlots.NONE) {
            return;
        }
        AddressOnlySwarm swarm = swarms.at(slots.swarm(slot));
        swarm.remove(slot, kind(slot), slots);
        if (swarm.size() == 0) {
            swarms.remove(swarm);
            if (swarm.completed() > 0) {
                completedOfEmpty.put(swarm.hash(), swarm.completed());
            }
        }
        if (slots.zone(slot) == Zone.PUBLIC) {
            PackedAddress address = slots.address(slot);
            hosts.remove(address.hostKey());
            subnets.remove(address.subnetKey());
        }
        slots.remove(slot);
    }

    private SwarmPeer peer(int slot, SwarmRequest ask) {
        PackedAddress address = slots.address(slot);
        return new SwarmPeer(address.ip(), address.port(), ask.isNamingIds() ? slots.id(slot) : Bytes.EMPTY);
    }

    private int kind(int slot) {
        return Kind.of(slots.address(slot).isIpv4(), slots.isSeeder(slot));
    }

    /** Replies to seeders contain no seeders, which have nothing to exchange (BEP 3). */
    private static int fromKind(SwarmRequest ask) {
        if (ask.reach() == SwarmRequest.Reach.IPV6) {
            return Kind.IPV6_LEECHER;
        }
        return ask.isSeeder() ? Kind.IPV4_LEECHER : Kind.IPV4_SEEDER;
    }

    private static int toKind(SwarmRequest ask) {
        if (ask.reach() == SwarmRequest.Reach.IPV4) {
            return Kind.IPV4_LEECHER;
        }
        return ask.isSeeder() ? Kind.IPV6_LEECHER : Kind.IPV6_SEEDER;
    }

    /** May overflow; differences are still correct. */
    private static int seconds(long nowMillis) {
        return (int) (nowMillis / 1_000);
    }
}
