package org.kindling.peer.core.gossip;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Shuffle;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.message.Message;

/**
 * The links that receive messages in full; all others receive only ids (gossipsub 1.1, "mesh construction").
 *
 * <p>The mesh has between {@code meshMin} and {@code meshMax} members, at least {@code meshOutboundMin} of them
 * outbound. Rationale: inbound peers alone must not control everything that this peer receives.
 *
 * <p>In a full mesh an older inbound link replaces the newest inbound one. Rationale: an attacker that dials every peer
 * would otherwise fill all free places, and honest peers would find none. If the attacker was first, this rule protects
 * it; then the outbound members remain.
 */
final class Mesh {
    private static final int VOTE_SOURCES_MAX = 32;

    private final Limits.Gossip limits;
    private final RandomGenerator random;
    /** Sorted by {@link LinkId}, so inbound links are in order of arrival. */
    private final TreeMap<LinkId, GossipLink> links = new TreeMap<>();

    private final Map<PublicKey, LinkId> voteSources = new BoundedMap<>(VOTE_SOURCES_MAX);

    Mesh(Limits.Gossip limits, RandomGenerator random) {
        this.limits = limits;
        this.random = random;
    }

    void established(LinkId link, long nowMillis, Outbox out) {
        GossipLink gossipLink = new GossipLink(link);
        links.put(link, gossipLink);
        if (members().size() < limits.meshTarget()) {
            graft(gossipLink, out);
        }
    }

    void lost(LinkId link) {
        links.remove(link);
    }

    Optional<GossipLink> find(LinkId link) {
        return Optional.ofNullable(links.get(link));
    }

    Collection<GossipLink> all() {
        return links.values();
    }

    List<GossipLink> members() {
        return select(GossipLink::isInMesh);
    }

    boolean hasQueued() {
        for (GossipLink gossipLink : links.values()) {
            if (gossipLink.queuedBytes() > 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * The highest value that more than half of all links reach, and more than half of the {@link #referenceLinks};
     * without those, every link. There must be a link. Rationale: one slow peer says nothing about the network, and
     * anyone can open inbound links.
     */
    long ofMostLinks(ToLongFunction<GossipLink> value) {
        long[] all = links.values().stream().mapToLong(value).sorted().toArray();
        long[] reference = referenceLinks().stream().mapToLong(value).sorted().toArray();
        return reference.length == 0 ? all[0] : Math.min(lowerMedian(all), lowerMedian(reference));
    }

    /**
     * The outbound links and, while these are fewer than {@code meshTarget}, the oldest inbound links that were the
     * first to deliver the latest vote of a validator.
     *
     * <p>Rationale: in a small network a peer may have a single outbound link, which says little about the others.
     * There every validator has a link of its own, and an attacker would have to be faster than most of these.
     */
    private List<GossipLink> referenceLinks() {
        List<GossipLink> reference = select(GossipLink::isOutbound);
        for (GossipLink gossipLink : links.values()) {
            if (reference.size() < limits.meshTarget()
                    && !gossipLink.isOutbound()
                    && voteSources.containsValue(gossipLink.link())) {
                reference.add(gossipLink);
            }
        }
        return reference;
    }

    /** Notes that this link was the first to deliver a correctly signed vote of a validator. */
    void noteVoteSource(PublicKey validator, LinkId link) {
        voteSources.put(validator, link);
    }

    private static long lowerMedian(long[] ascending) {
        return ascending[(ascending.length - 1) / 2];
    }

    /** A few links outside the mesh, selected at random each time. */
    List<GossipLink> announceTargets() {
        List<GossipLink> outside = select(gossipLink -> !gossipLink.isInMesh());
        Shuffle.inPlace(outside, random);
        return outside.subList(0, Math.min(limits.lazyPeers(), outside.size()));
    }

    /** Handles a GRAFT: accepted unless the link was pruned recently or the mesh is full of older links. */
    void onGraft(LinkId link, long nowMillis, Outbox out) {
        GossipLink gossipLink = links.get(link);
        if (gossipLink == null || gossipLink.isInMesh()) {
            return;
        }
        if (!gossipLink.isGraftableAt(nowMillis)) {
            prune(gossipLink, nowMillis, out);
            return;
        }
        gossipLink.joinMesh();
        if (!gossipLink.isOutbound() && members().size() > limits.meshMax()) {
            List<GossipLink> inbound = select(member -> member.isInMesh() && !member.isOutbound());
            prune(inbound.getLast(), nowMillis, out);
        }
    }

    void onPrune(LinkId link, long backoffMillis, long nowMillis) {
        GossipLink gossipLink = links.get(link);
        if (gossipLink != null) {
            gossipLink.leaveMesh(nowMillis + Math.max(backoffMillis, limits.pruneBackoffMillis() / 2));
        }
    }

    /** Restores the bounds of the mesh, once per heartbeat. */
    void maintain(long nowMillis, Outbox out) {
        List<GossipLink> members = members();
        if (members.size() < limits.meshMin()) {
            graftSome(limits.meshTarget() - members.size(), GossipLink::isOutbound, nowMillis, out);
            graftSome(limits.meshTarget() - members().size(), any -> true, nowMillis, out);
        } else if (members.size() > limits.meshMax()) {
            pruneSome(members, nowMillis, out);
        }
        long outbound = members().stream().filter(GossipLink::isOutbound).count();
        graftSome((int) (limits.meshOutboundMin() - outbound), GossipLink::isOutbound, nowMillis, out);
    }

    private void graftSome(int count, Predicate<GossipLink> filter, long nowMillis, Outbox out) {
        if (count <= 0) {
            return;
        }
        List<GossipLink> candidates = select(filter.and(gossipLink -> gossipLink.isGraftableAt(nowMillis)));
        Shuffle.inPlace(candidates, random);
        candidates.stream().limit(count).forEach(candidate -> graft(candidate, out));
    }

    private void pruneSome(List<GossipLink> members, long nowMillis, Outbox out) {
        Shuffle.inPlace(members, random);
        int surplus = members.size() - limits.meshTarget();
        long outbound = members.stream().filter(GossipLink::isOutbound).count();
        for (GossipLink member : members) {
            if (surplus == 0) {
                return;
            }
            if (member.isOutbound() && outbound <= limits.meshOutboundMin()) {
                continue;
            }
            outbound -= member.isOutbound() ? 1 : 0;
            prune(member, nowMillis, out);
            surplus--;
        }
    }

    private void graft(GossipLink gossipLink, Outbox out) {
        gossipLink.joinMesh();
        out.send(gossipLink.link(), new Message.Graft());
    }

    private void prune(GossipLink gossipLink, long nowMillis, Outbox out) {
        gossipLink.leaveMesh(nowMillis + limits.pruneBackoffMillis());
        out.send(gossipLink.link(), new Message.Prune(limits.pruneBackoffMillis(), List.of()));
    }

    private List<GossipLink> select(Predicate<GossipLink> filter) {
        List<GossipLink> chosen = new ArrayList<>();
        for (GossipLink gossipLink : links.values()) {
            if (filter.test(gossipLink)) {
                chosen.add(gossipLink);
            }
        }
        return chosen;
    }
}
