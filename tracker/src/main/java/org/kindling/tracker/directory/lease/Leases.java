package org.kindling.tracker.directory.lease;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.NetworkRule;
import org.kindling.tracker.directory.SeenHost;

/** All leases by network and peer. Removes those that expire, and evicts others when the limits are reached. */
public final class Leases {
    /** Listed but not named peers of one address, for each one that may be named. */
    private static final int UNNAMED_FACTOR = 16;

    private final DirectoryLimits limits;
    private final HostCounts hostCounts;

    /** Ordered by last announce, oldest first. */
    private final Map<NetworkId, Swarm> swarms = new LinkedHashMap<>();

    /** By BitTorrent info-hash, which is the beginning of the network id. */
    private final Map<InfoHash, CollidingNetworks> byInfoHash = new LinkedHashMap<>();

    private final TreeSet<Lease> byExpiry = new TreeSet<>(Lease.BY_EXPIRY);
    private final AddressPrefixTree addressPrefixTree;

    /** Those beyond the limits of their address; the first to make room. */
    private final TreeSet<Lease> unnamed = new TreeSet<>(Lease.BY_EXPIRY);

    private final HostCounts unnamedCounts;

    public Leases(DirectoryLimits limits) {
        this.limits = limits;
        this.hostCounts = new HostCounts(limits.leasesPerHostMax(), limits.leasesPerNeighbourhoodMax());
        this.unnamedCounts = new HostCounts(
                UNNAMED_FACTOR * limits.leasesPerHostMax(), UNNAMED_FACTOR * limits.leasesPerNeighbourhoodMax());
        this.addressPrefixTree = new AddressPrefixTree(limits.leasesMax());
    }

    public Optional<Lease> find(NetworkId network, NodeId node) {
        return Optional.ofNullable(swarms.get(network)).flatMap(swarm -> swarm.find(node));
    }

    /** The number of peers that replies may contain. */
    public int namedSize() {
        return byExpiry.size() - unnamed.size();
    }

    public int networks() {
        return swarms.size();
    }

    /** How crowded the address prefixes of this address are, 0 to 1. */
    public double similarity(SeenHost seen) {
        return addressPrefixTree.similarity(seen);
    }

    /** The peers of a network; empty if there are none. */
    public Swarm swarm(NetworkId network) {
        Swarm swarm = swarms.get(network);
        return swarm == null ? new Swarm() : swarm;
    }

    /** The networks whose ids begin with this info-hash; empty if none has a listed peer. */
    public Optional<CollidingNetworks> networks(InfoHash hash) {
        return Optional.ofNullable(byInfoHash.get(hash));
    }

    /** Adds a lease or replaces the peer's earlier one; or returns why its address may not have another. */
    public Optional<AnnounceRejection> put(Lease lease) {
        Optional<AnnounceRejection> limitReached = refusal(lease.named(true));
        if (limitReached.isEmpty()) {
            place(lease.named(true));
        }
        return limitReached;
    }

    /**
     * Does the same for a peer that announced itself. Beyond the limits of its address it is listed too, but not named
     * to others, if its network is known and no other peer has to make room.
     *
     * <p>Rationale: a school has one address for hundreds of peers, and most of them cannot be dialled there.
     */
    public Optional<AnnounceRejection> putAnnounced(Lease lease) {
        Optional<AnnounceRejection> limitReached = put(lease);
        boolean hasRoom = byExpiry.size() < limits.leasesMax() || !unnamed.isEmpty();
        if (limitReached.isEmpty() || !hasRoom || !swarms.containsKey(lease.network())) {
            return limitReached;
        }
        Optional<AnnounceRejection> refusal = refusal(lease.named(false));
        if (refusal.isEmpty()) {
            place(lease.named(false));
        }
        return refusal;
    }

    private void place(Lease lease) {
        find(lease.network(), lease.node()).ifPresentOrElse(this::detach, () -> evictFor(lease.network()));
        add(lease);
    }

    /** Why the limits of its address do not allow this lease; a renewal is always allowed. */
    private Optional<AnnounceRejection> refusal(Lease lease) {
        boolean isRenewal = find(lease.network(), lease.node())
                .filter(before -> before.isNamed() == lease.isNamed()
                        && before.seen().host().equals(lease.seen().host()))
                .isPresent();
        return isRenewal ? Optional.empty() : counts(lease).refusal(lease.seen());
    }

    /** Whether another peer at this address may be named to others. */
    public boolean namesAnother(SeenHost seen) {
        return hostCounts.refusal(seen).isEmpty();
    }

    private HostCounts counts(Lease lease) {
        return lease.isNamed() ? hostCounts : unnamedCounts;
    }

    public void replace(Lease before, Lease after) {
        detach(before);
        add(after);
    }

    public void remove(Lease lease) {
        Swarm swarm = detach(lease);
        if (swarm.isEmpty()) {
            swarms.remove(lease.network());
            InfoHash hash = InfoHash.of(lease.network());
            networks(hash).ifPresent(networks -> networks.remove(swarm));
            networks(hash).filter(CollidingNetworks::isEmpty).ifPresent(_ -> byInfoHash.remove(hash));
        }
    }

    /** Removes a lease from its swarm and keeps the swarm, even if it is empty. */
    private Swarm detach(Lease lease) {
        byExpiry.remove(lease);
        if (lease.isNamed()) {
            addressPrefixTree.remove(lease);
        } else {
            unnamed.remove(lease);
        }
        counts(lease).remove(lease.seen());
        Swarm swarm = swarm(lease.network());
        swarm.remove(lease);
        return swarm;
    }

    public void drop(NetworkId network) {
        swarm(network).leases().forEach(this::remove);
    }

    /** Removes the leases of networks that are not served. */
    public void retain(NetworkRule served) {
        List.copyOf(swarms.keySet()).stream()
                .filter(network -> !served.serves(network))
                .forEach(this::drop);
    }

    /** The most recently announced networks, newest first. */
    public List<NetworkId> recent(int countMax) {
        List<NetworkId> networks = new ArrayList<>(swarms.keySet());
        Collections.reverse(networks);
        return List.copyOf(networks.subList(0, Math.min(countMax, networks.size())));
    }

    public void dropExpired(long nowMillis) {
        while (!byExpiry.isEmpty() && byExpiry.first().isExpiredAt(nowMillis)) {
            remove(byExpiry.first());
        }
    }

    public DirectoryCounts directoryCounts(int recentMax) {
        List<DirectoryCounts.Network> networks = new ArrayList<>();
        int vetted = 0;
        int skipped = swarms.size() - recentMax;
        for (Map.Entry<NetworkId, Swarm> entry : swarms.entrySet()) {
            Swarm swarm = entry.getValue();
            vetted += swarm.vettedSize();
            if (skipped-- <= 0) {
                networks.add(new DirectoryCounts.Network(entry.getKey().toString(), swarm.size(), swarm.vettedSize()));
            }
        }
        return new DirectoryCounts(swarms.size(), byExpiry.size(), vetted, 0, 0, networks);
    }

    /** The number of counted addresses. */
    int hostsCounted() {
        return hostCounts.size();
    }

    private void add(Lease lease) {
        Swarm swarm = swarms.remove(lease.network());
        Swarm kept = swarm == null ? new Swarm() : swarm;
        kept.add(lease);
        swarms.put(lease.network(), kept);
        if (swarm == null) {
            byInfoHash
                    .computeIfAbsent(InfoHash.of(lease.network()), hash -> new CollidingNetworks())
                    .add(kept);
        }
        byExpiry.add(lease);
        if (lease.isNamed()) {
            addressPrefixTree.add(lease);
        } else {
            unnamed.add(lease);
        }
        counts(lease).add(lease.seen());
    }

    private void evictFor(NetworkId network) {
        if (!swarms.containsKey(network) && swarms.size() >= limits.networksMax()) {
            Swarm oldest = swarms.values().iterator().next();
            oldest.leases().forEach(this::remove);
        }
        while (byExpiry.size() >= limits.leasesMax()) {
            remove(unnamed.isEmpty() ? addressPrefixTree.mostCrowded().orElseGet(byExpiry::first) : unnamed.first());
        }
    }
}
