package org.kindling.tracker.directory.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmCounts;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.SwarmPeer;
import org.kindling.protocol.bittorrent.SwarmScrape;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.directory.BareLimits;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.lease.AnnounceRejection;
import org.kindling.tracker.directory.lease.CollidingNetworks;
import org.kindling.tracker.directory.lease.FairSample;
import org.kindling.tracker.directory.lease.Lease;
import org.kindling.tracker.directory.lease.Leases;
import org.kindling.tracker.directory.lease.RecentDepartures;
import org.kindling.tracker.directory.lease.Swarm;

/**
 * Answers BitTorrent clients from two sources: address-only peers, and listed peers of the network that the swarm
 * stands for.
 *
 * <p>Up to a quarter of a reply is reserved for address-only peers, the rest for listed peers that were reached; unused
 * space of one goes to the other, and listed peers that were not reached fill what is left. Rationale: a signed record
 * of a reached peer is worth more than an address that costs one datagram, but a record of an unreached peer is not;
 * and clients without records must be found as well.
 */
public final class SwarmDirectory {
    private static final int BARE_SHARE = 4;

    private final BareLimits limits;
    private final GroupRule groups;
    private final RandomGenerator random;
    private final Leases leases;
    private final RecentDepartures<AddressOnlyUpdate.Place, Long> recentDepartures = new RecentDepartures<>();
    private @Nullable AddressOnlyPeers bare;
    private @Nullable PendingUpdates pendingUpdates;

    public SwarmDirectory(BareLimits limits, GroupRule groups, RandomGenerator random, Leases leases) {
        this.limits = limits;
        this.groups = groups;
        this.random = random;
        this.leases = leases;
    }

    public SwarmAnswer announce(SwarmRequest ask, long nowMillis) {
        InfoHash hash = ask.announce().infoHash();
        if (!limits.swarms().serves(hash)) {
            return new SwarmAnswer.Refused(AnnounceRejection.SWARM_NOT_SERVED);
        }
        AddressOnlyPeers peers = peers();
        peers.dropExpired(nowMillis);
        boolean isCompletion = ask.announce().event() == SwarmEvent.COMPLETED;
        boolean wasListed = (pendingUpdates != null || isCompletion) && peers.lists(ask);
        Optional<AnnounceRejection> refused = peers.announce(ask, nowMillis);
        if (isCompletion && !wasListed) {
            peers.countFirstAnnounce(ask);
        }
        if (pendingUpdates != null && (wasListed || peers.lists(ask))) {
            publish(AddressOnlyUpdate.of(ask, nowMillis), pendingUpdates);
        }
        return refused.<SwarmAnswer>map(SwarmAnswer.Refused::new).orElseGet(() -> reply(ask, peers, nowMillis));
    }

    /** From now on, adds each update from an announce to this queue. */
    public void publishTo(PendingUpdates queue) {
        pendingUpdates = queue;
    }

    private void publish(AddressOnlyUpdate update, PendingUpdates pendingUpdates) {
        if (update.presence() == AddressOnlyUpdate.Presence.LEFT) {
            recentDepartures.add(update.place(), update.atMillis());
        }
        pendingUpdates.add(update);
    }

    /**
     * Applies an update from another directory; the later one wins.
     *
     * <p>A peer from a delayed update is placed last in the order of expiry. So it can stay listed longer than its
     * lease, by at most the delay of the update.
     */
    public boolean apply(AddressOnlyUpdate update, long nowMillis) {
        if (!limits.swarms().serves(update.swarm())) {
            return false;
        }
        long atMillis = Math.min(update.atMillis(), nowMillis);
        boolean isOutdated = recentDepartures
                        .find(update.place())
                        .filter(left -> left >= atMillis)
                        .isPresent()
                || atMillis + limits.rhythm().leaseMillis() <= nowMillis;
        if (!isOutdated && update.presence() == AddressOnlyUpdate.Presence.LEFT) {
            recentDepartures.add(update.place(), atMillis);
        }
        AddressOnlyPeers peers = peers();
        peers.dropExpired(nowMillis);
        return !isOutdated
                && peers.isCurrent(update.ask(), atMillis)
                && peers.announce(update.ask(), atMillis).isEmpty();
    }

    /** In the order of the request; zeros for unknown swarms. */
    public List<SwarmCounts> scrape(SwarmScrape scrape, long nowMillis) {
        AddressOnlyPeers peers = peers();
        peers.dropExpired(nowMillis);
        return scrape.infoHashes().stream()
                .map(hash -> counts(
                        hash,
                        leases.networks(hash).orElse(null),
                        peers.find(hash).orElse(null)))
                .toList();
    }

    /** The number of address-only peers. */
    public int size(long nowMillis) {
        dropExpired(nowMillis);
        return bare == null ? 0 : bare.size();
    }

    /** The number of address-only peers in one swarm. */
    public int size(InfoHash hash, long nowMillis) {
        dropExpired(nowMillis);
        return bare == null ? 0 : bare.find(hash).map(AddressOnlySwarm::size).orElse(0);
    }

    /** Removes all address-only peers of this swarm. */
    public void drop(InfoHash hash) {
        if (bare != null) {
            bare.drop(hash);
        }
    }

    /** Removes the peers of all swarms that are not served. */
    public void retainServed() {
        if (bare != null) {
            bare.retain(limits.swarms());
        }
    }

    /** The number of swarms with address-only peers. */
    public int swarms() {
        return bare == null ? 0 : bare.swarms();
    }

    private void dropExpired(long nowMillis) {
        if (bare != null) {
            bare.dropExpired(nowMillis);
        }
    }

    /** Created at the first request. Rationale: most directories in peers and in the lab never receive one. */
    private AddressOnlyPeers peers() {
        AddressOnlyPeers made = bare == null ? new AddressOnlyPeers(limits, groups, random) : bare;
        bare = made;
        return made;
    }

    private SwarmAnswer reply(SwarmRequest ask, AddressOnlyPeers peers, long nowMillis) {
        InfoHash hash = ask.announce().infoHash();
        DirectoryLimits.Rhythm rhythm = limits.rhythm();
        CollidingNetworks networks = leases.networks(hash).orElse(null);
        Swarm listed = networks == null ? null : networks.any(random);
        AddressOnlySwarm addressOnly = peers.find(hash).orElse(null);
        return new SwarmAnswer.Introduction(
                (int) (rhythm.jittered(rhythm.intervalMillis(), random) / 1_000),
                (int) (rhythm.intervalMillisMin() / 1_000),
                counts(hash, networks, addressOnly),
                ask.announce().event() == SwarmEvent.STOPPED ? List.of() : named(ask, listed, addressOnly, nowMillis));
    }

    private List<SwarmPeer> named(
            SwarmRequest ask, @Nullable Swarm listed, @Nullable AddressOnlySwarm addressOnly, long nowMillis) {
        int wanted = ask.announce().want();
        int want = wanted == SwarmAnnounce.WANT_USUAL ? limits.namedUsual() : Math.min(wanted, limits.namedMax());
        int reached = listed == null ? 0 : listed.vettedSize();
        int share = Math.max(want / BARE_SHARE, want - reached);
        int reserved = addressOnly == null ? 0 : Math.min(share, peers().eligible(addressOnly, ask));
        List<SwarmPeer> listedPeers = listed == null ? List.of() : listedPeers(listed, ask, want - reserved, nowMillis);
        List<SwarmPeer> bare =
                addressOnly == null ? List.of() : peers().sample(addressOnly, ask, want - listedPeers.size());
        return listedPeers.isEmpty() ? bare : merge(listedPeers, bare);
    }

    /** Merges both lists without duplicates: a peer can announce in both ways. */
    private static List<SwarmPeer> merge(List<SwarmPeer> listedPeers, List<SwarmPeer> bare) {
        List<SwarmPeer> named = new ArrayList<>(listedPeers);
        bare.stream().filter(peer -> !isAmong(listedPeers, peer)).forEach(named::add);
        return named;
    }

    private List<SwarmPeer> listedPeers(Swarm swarm, SwarmRequest ask, int want, long nowMillis) {
        return FairSample.of(
                        swarm,
                        lease -> !lease.isExpiredAt(nowMillis)
                                && peer(lease, ask).isPresent(),
                        want,
                        random)
                .stream()
                .flatMap(lease -> peer(lease, ask).stream())
                .toList();
    }

    /**
     * The endpoint for a BitTorrent client: the first usable address of the record, which must be the source address of
     * its announce, unless that is loopback or private.
     *
     * <p>Rationale: a record may contain any address, and BitTorrent clients cannot verify which peer answers there.
     * Without this rule an attacker could direct them to a victim. A peer in our own network may see itself under
     * another address than we do, hence the exception.
     */
    private static Optional<SwarmPeer> peer(Lease lease, SwarmRequest ask) {
        for (Endpoint endpoint : lease.record().endpoints()) {
            Optional<IpAddress> ip = endpoint.ip();
            boolean isProven = lease.seen().isNearby() || lease.seen().matches(endpoint);
            if (ip.isPresent() && isProven && ip.get().isOpenToHearsay(endpoint.port())) {
                return ask.peerFilter().accepts(PackedAddress.of(ip.get(), endpoint.port()), Zone.of(ip.get()))
                        ? Optional.of(new SwarmPeer(ip.get(), endpoint.port(), peerId(lease, ask)))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static Bytes peerId(Lease lease, SwarmRequest ask) {
        return ask.isNamingIds() ? PeerId.of(lease.network(), lease.node()).bytes() : Bytes.EMPTY;
    }

    /** Listed peers count as leechers, because a ledger is never complete. */
    private SwarmCounts counts(
            InfoHash hash, @Nullable CollidingNetworks listed, @Nullable AddressOnlySwarm addressOnly) {
        int listedPeers = listed == null ? 0 : listed.peers();
        return addressOnly == null
                ? new SwarmCounts(0, listedPeers, peers().completedOfEmpty(hash))
                : new SwarmCounts(
                        addressOnly.seeders(),
                        addressOnly.size() - addressOnly.seeders() + listedPeers,
                        addressOnly.completed());
    }

    private static boolean isAmong(List<SwarmPeer> named, SwarmPeer peer) {
        return named.stream()
                .anyMatch(
                        other -> other.port() == peer.port() && other.address().equals(peer.address()));
    }
}
