package org.kindling.tracker.directory.service;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.Listing;
import org.kindling.protocol.announce.Standing;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.SwarmCounts;
import org.kindling.protocol.bittorrent.SwarmScrape;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.admission.AdmissionQueue;
import org.kindling.tracker.directory.admission.AdmissionQueue.Wait;
import org.kindling.tracker.directory.admission.AdmissionTickets;
import org.kindling.tracker.directory.lease.AnnounceRejection;
import org.kindling.tracker.directory.lease.DirectoryCounts;
import org.kindling.tracker.directory.lease.FairSample;
import org.kindling.tracker.directory.lease.Lease;
import org.kindling.tracker.directory.lease.Leases;
import org.kindling.tracker.directory.lease.RecordUpdate;
import org.kindling.tracker.directory.lease.ReplySigner;
import org.kindling.tracker.directory.lease.Swarm;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;
import org.kindling.tracker.directory.swarm.AddressOnlyUpdate;
import org.kindling.tracker.directory.swarm.PendingUpdates;
import org.kindling.tracker.directory.swarm.SwarmAnswer;
import org.kindling.tracker.directory.swarm.SwarmDirectory;
import org.kindling.tracker.directory.swarm.SwarmRequest;

/**
 * Lists the peers of each network: processes announces, keeps each peer for the time of its lease, and returns a sample
 * of other peers.
 *
 * <p>The content is soft state: announces, or calls of {@link #known}, rebuild it within one interval. It is not a
 * trusted source: peers verify the records they receive.
 *
 * <p>An announce of a listed record from another address is answered but does not change the lease, unless the record
 * contains the new address and not the listed one. Rationale: every peer that received the record can replay it, and
 * must not be able to prolong, move or end the lease. The same holds for STOPPED.
 *
 * <p>Not thread-safe. Times are Unix times in milliseconds.
 */
public final class Directory {
    private final DirectoryLimits limits;
    private final GroupRule groups;
    private final RandomGenerator random;
    private final ReplySigner replySigner;
    private final Leases leases;
    private final SwarmDirectory swarmDirectory;
    private final ReplicaUpdates replicaUpdates;
    private final AdmissionQueue admissionQueue;

    /**
     * Creates an empty directory.
     *
     * @param random the source for samples and for the jitter of intervals
     * @param replySigner signs the replies
     */
    public Directory(DirectoryLimits limits, GroupRule groups, RandomGenerator random, ReplySigner replySigner) {
        this.limits = limits;
        this.groups = groups;
        this.random = random;
        this.replySigner = replySigner;
        this.leases = new Leases(limits);
        this.swarmDirectory = new SwarmDirectory(limits.bare(), groups, random, leases);
        this.replicaUpdates = new ReplicaUpdates(limits, groups, replySigner, leases);
        this.admissionQueue =
                new AdmissionQueue(limits, leases, new AdmissionTickets(replySigner.secret(Domain.WAITING_TICKET)));
    }

    /** Lists, renews or removes a peer, or makes it wait, and returns other peers; or rejects the announce. */
    public AnnounceOutcome announce(VerifiedAnnounce announce, SeenHost seen, long nowMillis) {
        leases.dropExpired(nowMillis);
        Optional<Lease> held = leases.find(announce.record().network(), announce.node());
        Optional<AnnounceOutcome> refused = networkMismatch(announce.announce())
                .or(() -> recordRejection(announce.record(), nowMillis))
                .or(() -> held.flatMap(lease -> sequenceConflict(lease, announce.record())))
                .or(() -> replicaUpdates.isOutdated(announce.record(), nowMillis)
                        ? Optional.of(AnnounceRejection.STALE_SEQUENCE)
                        : Optional.empty())
                .map(this::reject)
                .or(() -> held.flatMap(lease -> earlyAnnounce(lease, announce, seen, nowMillis)));
        if (refused.isPresent()) {
            return refused.get();
        }
        boolean takesPlace = held.isEmpty() && leases.namesAnother(seen);
        Optional<Wait> wait = takesPlace ? admissionQueue.requiredWait(announce, seen, nowMillis) : Optional.empty();
        if (wait.isPresent()) {
            return welcome(announce, seen, announce.announce().want(), wait, nowMillis);
        }
        boolean mayChange = held.isEmpty() || mayChangeLease(held.get(), announce.record(), seen);
        if (announce.announce().occasion() == Occasion.STOPPED) {
            held.filter(lease -> mayChange)
                    .ifPresent(lease -> removeDeparted(lease, announce.record(), seen, nowMillis));
            return welcome(announce, seen, 0, Optional.empty(), nowMillis);
        }
        if (mayChange) {
            long listedSince =
                    held.map(Lease::listedSinceMillis).orElseGet(() -> replySigner.monotonicMillis(nowMillis));
            Lease fresh = lease(announce, seen, listedSince, nowMillis);
            boolean staysVetted = held.filter(fresh::inheritsVetting).isPresent();
            Lease listed = fresh.vetted(staysVetted);
            Optional<AnnounceRejection> limitReached = leases.putAnnounced(listed);
            if (limitReached.isPresent()) {
                return reject(limitReached.get());
            }
            leases.find(listed.network(), listed.node()).ifPresent(replicaUpdates::publish);
        }
        AnnounceReply reply = welcome(announce, seen, announce.announce().want(), Optional.empty(), nowMillis)
                .reply();
        Optional<Endpoint> replaced = held.filter(lease -> mayChange).flatMap(lease -> replaced(lease, announce, seen));
        return new AnnounceOutcome.Welcome(new AnnounceReply(reply.content(), reply.head(), replaced));
    }

    /** The endpoint of an earlier run that has not left, at which the caller can look for a copy of itself. */
    private static Optional<Endpoint> replaced(Lease held, VerifiedAnnounce announce, SeenHost seen) {
        if (announce.announce().occasion() != Occasion.STARTED) {
            return Optional.empty();
        }
        return held.record().endpoints().stream()
                .filter(endpoint -> seen.isLoopback() || !endpoint.isLoopback())
                .filter(endpoint -> !announce.record().endpoints().contains(endpoint))
                .findFirst();
    }

    /**
     * Lists peers that a trusted source has connected to just now, or renews their leases, as if they had announced.
     *
     * <p>Like a peer that answered a dial-back, such a peer is preferred in samples unless its record contains several
     * addresses. A record never replaces a newer one, nor another one with the same sequence. Records that are expired,
     * contain no IP address, belong to a network that is not served or exceed a limit are skipped.
     *
     * <p>This does not count as an announce by the peer. Rationale: the peer's next announce must not be rejected as
     * too early because of a report by another peer.
     *
     * @param reached records with valid signatures, which are not checked again
     */
    public void known(List<PeerRecord> reached, long nowMillis) {
        leases.dropExpired(nowMillis);
        for (PeerRecord record : reached) {
            if (recordRejection(record, nowMillis).isEmpty()) {
                firstAddress(record).ifPresent(firstAddress -> listReached(record, firstAddress, nowMillis));
            }
        }
    }

    private void listReached(PeerRecord record, SeenHost firstAddress, long nowMillis) {
        Optional<Lease> held = leases.find(record.network(), record.nodeId());
        if (held.filter(lease -> lease.record().sequence() >= record.sequence()).isPresent()) {
            Lease renewed = held.get().renewed(nowMillis, untilMillis(held.get().record(), nowMillis));
            boolean isReachedRecord = record.equals(renewed.record()) && renewed.canBeVetted();
            leases.replace(held.get(), renewed.vetted(renewed.isVetted() || isReachedRecord));
            return;
        }
        Lease fresh = new Lease(
                record,
                record.nodeId(),
                firstAddress,
                groups.groupOf(firstAddress),
                firstAddress.isOnlyHomeOf(record),
                held.map(Lease::listedSinceMillis).orElseGet(() -> replySigner.monotonicMillis(nowMillis)),
                held.map(Lease::announcedAtMillis).orElse(Lease.NEVER),
                nowMillis,
                untilMillis(record, nowMillis));
        leases.put(fresh);
    }

    private void removeDeparted(Lease lease, PeerRecord record, SeenHost seen, long nowMillis) {
        leases.remove(lease);
        replicaUpdates.publishDeparture(record, seen, nowMillis);
    }

    private static Optional<SeenHost> firstAddress(PeerRecord record) {
        return record.endpoints().stream()
                .flatMap(endpoint -> endpoint.ip().stream())
                .findFirst()
                .map(SeenHost::new);
    }

    /**
     * Records a successful dial-back to an endpoint of this peer at the address it announced from.
     *
     * <p>The peer is preferred in samples unless its record also contains other addresses. Rationale: otherwise one
     * reachable host could vouch for a victim's address that stands first in the record, and the whole network would
     * dial the victim.
     */
    public void reached(NetworkId network, NodeId node, Endpoint endpoint) {
        setVetted(network, node, endpoint, true);
    }

    /** Records a failed dial-back; the peer is returned only after those that were reached. */
    public void missed(NetworkId network, NodeId node, Endpoint endpoint) {
        setVetted(network, node, endpoint, false);
    }

    /**
     * Lists, renews or removes an address-only peer, and returns others of its swarm: address-only peers, and listed
     * peers of the network that the swarm stands for.
     *
     * <p>Replies to signed announces never contain address-only peers. Rationale: their format has no field for them,
     * and an address without a record has no value where records are available.
     */
    public SwarmAnswer announce(SwarmRequest ask, long nowMillis) {
        leases.dropExpired(nowMillis);
        return swarmDirectory.announce(ask, nowMillis);
    }

    /** The sizes of the requested swarms in the order of the request; zeros for unknown swarms. */
    public List<SwarmCounts> scrape(SwarmScrape scrape, long nowMillis) {
        leases.dropExpired(nowMillis);
        return swarmDirectory.scrape(scrape, nowMillis);
    }

    /**
     * From now on, adds each update from an announce or a dial-back to this queue, for replication to other
     * directories.
     */
    public void publishTo(PendingUpdates pendingUpdates) {
        replicaUpdates.publishTo(pendingUpdates);
        swarmDirectory.publishTo(pendingUpdates);
    }

    /** Whether exactly this record is listed, so that its signature need not be verified again. */
    public boolean lists(PeerRecord record) {
        return leases.find(record.network(), record.nodeId())
                .filter(lease -> lease.record().equals(record))
                .isPresent();
    }

    /**
     * Applies an update from another directory, with the same weight as a local announce.
     *
     * @return whether it changed anything
     */
    public boolean apply(RecordUpdate update, long nowMillis) {
        leases.dropExpired(nowMillis);
        return recordRejection(update.record(), nowMillis).isEmpty() && replicaUpdates.apply(update, nowMillis);
    }

    /**
     * Applies an update of an address-only peer from another directory.
     *
     * @return whether it changed anything
     */
    public boolean apply(AddressOnlyUpdate update, long nowMillis) {
        return swarmDirectory.apply(update, nowMillis);
    }

    /** The number of networks, peers and swarms. */
    public DirectoryCounts directoryCounts(int recentMax, long nowMillis) {
        leases.dropExpired(nowMillis);
        int bare = swarmDirectory.size(nowMillis);
        return leases.directoryCounts(recentMax).withBare(swarmDirectory.swarms(), bare);
    }

    /** Whether replies could contain the peer at the last operation that removed expired leases. */
    boolean names(NetworkId network, NodeId node) {
        return leases.find(network, node).filter(Lease::isNamed).isPresent();
    }

    /** The number of peers of one network. */
    public NetworkCoverage networkCoverage(NetworkId network, long nowMillis) {
        leases.dropExpired(nowMillis);
        Swarm swarm = leases.swarm(network);
        int bare = swarmDirectory.size(InfoHash.of(network), nowMillis);
        return new NetworkCoverage(network, swarm.size(), swarm.vettedSize(), bare, swarm.announces());
    }

    /** The most recently announced networks, newest first. */
    public List<NetworkId> recentNetworks(int countMax, long nowMillis) {
        leases.dropExpired(nowMillis);
        return leases.recent(countMax);
    }

    /** Removes all peers of this network and of its swarm. They may announce again. */
    public void drop(NetworkId network) {
        leases.drop(network);
        swarmDirectory.drop(InfoHash.of(network));
    }

    /** Removes the peers of all networks and swarms that are no longer served. */
    public void dropUnserved() {
        leases.retain(limits.networks());
        swarmDirectory.retainServed();
    }

    private void setVetted(NetworkId network, NodeId node, Endpoint endpoint, boolean isReached) {
        leases.find(network, node)
                .filter(lease -> lease.isVetted() != isReached)
                .filter(lease -> !isReached || lease.canBeVetted())
                .filter(lease -> lease.record().endpoints().contains(endpoint))
                .ifPresent(lease -> setVetted(lease, lease.vetted(isReached)));
    }

    private void setVetted(Lease before, Lease after) {
        leases.replace(before, after);
        replicaUpdates.publish(after);
    }

    private static Optional<AnnounceRejection> networkMismatch(Announce announce) {
        return announce.record().network().equals(announce.network())
                ? Optional.empty()
                : Optional.of(AnnounceRejection.RECORD_OF_ANOTHER_NETWORK);
    }

    private Optional<AnnounceRejection> recordRejection(PeerRecord record, long nowMillis) {
        if (!limits.networks().serves(record.network())) {
            return Optional.of(AnnounceRejection.NETWORK_NOT_SERVED);
        }
        if (record.isExpiredAt(nowMillis)) {
            return Optional.of(AnnounceRejection.RECORD_EXPIRED);
        }
        long aheadMillisMax = PeerRecord.LIFETIME_MILLIS_MAX + limits.rhythm().clockSlackMillis();
        return record.expiryMillis() - nowMillis > aheadMillisMax
                ? Optional.of(AnnounceRejection.RECORD_TOO_LONG_LIVED)
                : Optional.empty();
    }

    /** A sequence number identifies one record, so a different record needs a higher one. */
    private static Optional<AnnounceRejection> sequenceConflict(Lease held, PeerRecord record) {
        boolean isNewer = record.sequence() > held.record().sequence();
        return isNewer || record.equals(held.record())
                ? Optional.empty()
                : Optional.of(AnnounceRejection.STALE_SEQUENCE);
    }

    private Optional<AnnounceOutcome> earlyAnnounce(
            Lease held, VerifiedAnnounce announce, SeenHost seen, long nowMillis) {
        boolean isExempt = announce.announce().occasion() != Occasion.REGULAR
                || announce.record().sequence() > held.record().sequence()
                || !seen.equals(held.seen());
        long sinceMillis = nowMillis - held.announcedAtMillis();
        long leastMillis = limits.rhythm().intervalMillisMin();
        boolean isEarly = sinceMillis >= 0 && sinceMillis < leastMillis;
        return isExempt || !isEarly
                ? Optional.empty()
                : Optional.of(new AnnounceOutcome.Refused(AnnounceRejection.TOO_EARLY, leastMillis - sinceMillis));
    }

    private static boolean mayChangeLease(Lease held, PeerRecord record, SeenHost seen) {
        return record.sequence() > held.record().sequence()
                || seen.equals(held.seen())
                || (Lease.recordContains(record, seen) && !held.hasSourceAddress());
    }

    private Lease lease(VerifiedAnnounce announce, SeenHost seen, long listedSince, long nowMillis) {
        PeerRecord record = announce.record();
        return new Lease(
                record,
                announce.node(),
                seen,
                groups.groupOf(seen),
                false,
                listedSince,
                nowMillis,
                nowMillis,
                untilMillis(record, nowMillis));
    }

    private long untilMillis(PeerRecord record, long nowMillis) {
        return Math.min(nowMillis + limits.rhythm().leaseMillis(), record.expiryMillis());
    }

    /** @param wait the waiting time, if the peer is not listed yet; the reply contains other peers in any case */
    private AnnounceOutcome.Welcome welcome(
            VerifiedAnnounce announce, SeenHost seen, int want, Optional<Wait> wait, long nowMillis) {
        Swarm swarm = leases.swarm(announce.record().network());
        swarm.countAnnounce();
        List<Lease> sample = FairSample.of(
                swarm,
                lease -> !lease.node().equals(announce.node())
                        && !lease.isExpiredAt(nowMillis)
                        && lease.isUsefulTo(seen),
                Math.min(want, limits.recordsMax()),
                random);
        AnnounceReply.Content content = new AnnounceReply.Content(
                wait.map(Wait::remainingMillis)
                        .orElseGet(
                                () -> limits.rhythm().jittered(limits.rhythm().intervalMillis(), random)),
                limits.rhythm().intervalMillisMin(),
                seen.text(),
                sample.stream().map(lease -> listing(lease, nowMillis)).toList(),
                announce.announce().about().stream()
                        .map(node -> status(swarm, node, want, seen))
                        .toList(),
                wait.map(Wait::ticket).orElse(Bytes.EMPTY));
        long listedSince =
                swarm.find(announce.node()).map(Lease::listedSinceMillis).orElse(0L);
        return new AnnounceOutcome.Welcome(
                replySigner.sign(announce.announce(), content, swarm, listedSince, nowMillis));
    }

    private static Listing listing(Lease lease, long nowMillis) {
        long agoSeconds = Math.max(0, nowMillis - lease.lastSeenMillis()) / 1_000;
        return new Listing(lease.record(), (int) Math.min(agoSeconds, Listing.SECONDS_MAX), lease.isVetted());
    }

    /** A peer that the sample may omit for other reasons than the requested number is reported as {@code UNNAMED}. */
    private Standing status(Swarm swarm, NodeId node, int want, SeenHost asker) {
        Optional<Lease> lease = swarm.find(node);
        if (lease.isEmpty()) {
            return Standing.ABSENT;
        }
        boolean isLimitedByCountOnly = want <= limits.recordsMax() || swarm.dialableSize() <= limits.recordsMax();
        boolean isUseful = lease.get().isDialable() && lease.get().isUsefulTo(asker);
        return isUseful && isLimitedByCountOnly ? Standing.NAMED : Standing.UNNAMED;
    }

    private AnnounceOutcome reject(AnnounceRejection reason) {
        return new AnnounceOutcome.Refused(
                reason, limits.rhythm().jittered(limits.rhythm().intervalMillisMin(), random));
    }
}
