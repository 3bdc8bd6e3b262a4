package org.kindling.peer.core.discovery.audit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.TrackerFault.Kind;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.discovery.selfaddress.ObservedAddresses;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.Listing;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Tests whether peers that a tracker claims to have reached exist. A probe is a dial that only checks the node id.
 *
 * <p><b>Sample.</b> Of each answer a sample is drawn and evaluated 30 to 60 seconds later. Peers that were linked by
 * then exist. If they are fewer than half of the sample, the others are probed, provided that their records are validly
 * signed. Rationale: most peers that a tracker names to a new peer are linked soon after, so an immediate probe would
 * only be a second handshake. Half is twice the share below which a tracker becomes suspected.
 *
 * <p><b>Reachability.</b> Only peers are sampled that this peer could reach if they existed. For an address in the
 * internet that takes an outbound link into the internet, or a tracker that sees this peer there; for an address in a
 * private network or on this machine the tracker must be in the same realm, by the IP address in its URL if there is
 * one. No result counts before any dial of this peer was answered, because until then the fault may be on this side.
 *
 * <p><b>Limits.</b> At most {@link #PROBES_MAX} probes run at once; further ones are dropped. A host is probed
 * once in {@link #HOST_MILLIS}, and at most {@link #HOSTS_MAX} hosts in that time, whatever trackers and node ids name
 * them. Rationale: a tracker can sign any number of new identities at the address of a victim and send them to all
 * peers. On the local machine, where many peers share one host, each port counts as a host.
 */
public final class TrackerProbes {
    /** Limit for simultaneous probes, which only test the statements of trackers; dials for links do not count. */
    public static final int PROBES_MAX = 16;

    static final int HOSTS_MAX = 512;
    static final long HOST_MILLIS = 600_000;
    private static final int SAMPLE_SIZE = 8;
    private static final int SAMPLES_MAX = 16;
    private static final long EVALUATION_DELAY_MILLIS = 30_000;
    private static final String SCHEME_END = "://";

    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private final RandomChoices choices;
    private final long timeoutMillis;
    private final BiConsumer<String, Optional<TrackerFault>> verdicts;
    private final List<Sample> samples = new ArrayList<>();
    private final List<Probe> planned = new ArrayList<>();
    private final Map<LinkId, Probe> pending = new LinkedHashMap<>();
    private final Map<LinkId, Probe> answered = new BoundedMap<>(PROBES_MAX);
    private final Map<String, Long> probedAt = new LinkedHashMap<>();
    private final Map<Claim, Results> results = new LinkedHashMap<>();
    private boolean hasAnyDialSucceeded;

    /**
     * How recently a tracker claims to have heard of a peer, and the share of such peers that must answer.
     *
     * <p>Rationale: an honest tracker names crashed peers until their lease ends, so only peers count that it claims to
     * have reached itself and to have heard of recently. Of those heard of within 15 s fewer than one in ten is
     * offline, even if the whole network changes every few minutes; below a quarter of answers the tracker's list is
     * worthless, whether it lies or is lied to. Of those heard of 16 to 60 s ago three in ten answer even if no peer
     * stays longer than half a minute; below an eighth is far too few.
     */
    enum Freshness {
        JUST_NOW(15, 40, 64, 4, "just now"),
        LATELY(60, 48, 48, 8, "within a minute");

        private final int secondsMax;
        private final int resultsMin;
        private final int resultsMax;
        private final int answeringShare;
        private final String words;

        Freshness(int secondsMax, int resultsMin, int resultsMax, int answeringShare, String words) {
            this.secondsMax = secondsMax;
            this.resultsMin = resultsMin;
            this.resultsMax = resultsMax;
            this.answeringShare = answeringShare;
            this.words = words;
        }

        int secondsMax() {
            return secondsMax;
        }

        /** The class of a listing; empty if it cannot be tested. */
        static Optional<Freshness> of(Listing listing) {
            for (Freshness freshness : values()) {
                if (listing.isReached() && listing.announcedSecondsAgo() <= freshness.secondsMax) {
                    return Optional.of(freshness);
                }
            }
            return Optional.empty();
        }
    }

    /** The claim of a tracker to have reached its listed peers this recently. */
    record Claim(String tracker, Freshness freshness) {}

    record Probe(Claim claim, Door door) {}

    /**
     * Some of the peers that one answer names.
     *
     * @param verified nodes whose record has a valid signature
     */
    private record Sample(Claim claim, List<PeerRecord> records, Set<NodeId> verified, long dueMillis) {}

    /** The latest results for one claim. */
    private static final class Results {
        private final Freshness freshness;
        private final Deque<Boolean> latest = new ArrayDeque<>();

        Results(Claim claim) {
            this.freshness = claim.freshness();
        }

        /** @return the reason for suspicion, if there is one */
        Optional<TrackerFault> add(boolean hasAnswered) {
            latest.addLast(hasAnswered);
            if (latest.size() > freshness.resultsMax) {
                latest.removeFirst();
            }
            long answers = latest.stream().filter(result -> result).count();
            boolean isInventing =
                    latest.size() >= freshness.resultsMin && answers * freshness.answeringShare < latest.size();
            return isInventing
                    ? Optional.of(Kind.PEERS_SILENT.with(latest.size(), freshness.words, answers))
                    : Optional.empty();
        }
    }

    /** @param verdicts receives a tracker and the reason for suspicion, if there is one, after each result */
    TrackerProbes(
            AddressBook book,
            ConnectedPeers connectedPeers,
            RandomChoices choices,
            long timeoutMillis,
            BiConsumer<String, Optional<TrackerFault>> verdicts) {
        this.book = book;
        this.connectedPeers = connectedPeers;
        this.choices = choices;
        this.timeoutMillis = timeoutMillis;
        this.verdicts = verdicts;
    }

    // ------------------------------------------------------------------ samples

    /** Draws a sample of each freshness from an answer. */
    void answered(String tracker, AnnounceReply reply, long nowMillis) {
        for (Freshness freshness : Freshness.values()) {
            List<PeerRecord> candidates = new ArrayList<>();
            for (Listing listing : reply.content().listings()) {
                boolean isMatching =
                        Freshness.of(listing).filter(freshness::equals).isPresent();
                if (isMatching && isTestable(listing.record(), tracker, reply.seenHost(), nowMillis)) {
                    candidates.add(listing.record());
                }
            }
            choices.shuffle(candidates);
            if (!candidates.isEmpty() && samples.size() < SAMPLES_MAX) {
                long dueMillis = nowMillis + EVALUATION_DELAY_MILLIS + choices.upTo(EVALUATION_DELAY_MILLIS);
                List<PeerRecord> drawn = candidates.stream().limit(SAMPLE_SIZE).toList();
                samples.add(new Sample(new Claim(tracker, freshness), drawn, new LinkedHashSet<>(), dueMillis));
            }
        }
    }

    void forget(String tracker) {
        samples.removeIf(sample -> sample.claim().tracker().equals(tracker));
    }

    /** The signatures of these records are valid. */
    void learned(List<PeerRecord> verified) {
        for (Sample sample : samples) {
            for (PeerRecord record : verified) {
                if (sample.records().contains(record)) {
                    sample.verified().add(record.nodeId());
                }
            }
        }
    }

    private void evaluate(Sample sample, long nowMillis) {
        List<PeerRecord> unmet = new ArrayList<>(sample.records());
        unmet.removeIf(record -> isMet(record.nodeId()));
        boolean isConfirmed = 2 * unmet.size() <= sample.records().size();
        for (PeerRecord record : sample.records()) {
            Endpoint endpoint = record.endpoints().get(0);
            if (!unmet.contains(record)) {
                if (reserveHost(endpoint, nowMillis)) {
                    addResult(sample.claim(), true);
                }
            } else if (isConfirmed) {
                reserveHost(endpoint, nowMillis);
            } else if (isVerified(record, sample)) {
                plan(new Probe(sample.claim(), new Door(record.nodeId(), endpoint)), nowMillis);
            }
        }
    }

    private boolean isMet(NodeId node) {
        return connectedPeers.isLinked(node)
                || book.find(node)
                        .filter(contact -> contact.lastMetMillis() > 0)
                        .isPresent();
    }

    private boolean isVerified(PeerRecord record, Sample sample) {
        return sample.verified().contains(record.nodeId())
                || book.find(record.nodeId())
                        .flatMap(Contact::record)
                        .filter(known -> known.sequence() >= record.sequence())
                        .isPresent();
    }

    // ------------------------------------------------------------------ reachability

    private boolean isTestable(PeerRecord record, String tracker, String seenHost, long nowMillis) {
        if (record.endpoints().isEmpty()) {
            return false;
        }
        Endpoint first = record.endpoints().get(0);
        return first.ip().filter(ip -> isReachable(ip, tracker, seenHost)).isPresent() && isHostFree(first, nowMillis);
    }

    private boolean isReachable(IpAddress address, String tracker, String seenHost) {
        if (!address.isPublic()) {
            return addressIn(tracker)
                    .or(() -> IpAddress.parse(seenHost))
                    .filter(place -> ObservedAddresses.realm(place).equals(ObservedAddresses.realm(address)))
                    .isPresent();
        }
        return Stream.concat(
                        IpAddress.parse(seenHost).stream(),
                        connectedPeers.all().stream()
                                .filter(Session::isOutbound)
                                .flatMap(session -> session.remote().ip().stream()))
                .anyMatch(ip -> ip.isPublic() && ip.isIpv4() == address.isIpv4());
    }

    /** The IP address in the URL of a tracker; empty if it contains a host name. */
    private static Optional<IpAddress> addressIn(String url) {
        int begin = url.indexOf(SCHEME_END);
        String rest = begin < 0 ? url : url.substring(begin + SCHEME_END.length());
        String authority = rest.split("/", 2)[0];
        String host = authority.startsWith("[")
                ? authority.substring(1).split("]", 2)[0]
                : authority.split(":", 2)[0];
        return IpAddress.parse(host);
    }

    // ------------------------------------------------------------------ probes

    /** Plans a probe for the next {@link #wake} if the limits allow it. */
    void plan(Probe probe, long nowMillis) {
        if (planned.size() + pending.size() < PROBES_MAX
                && reserveHost(probe.door().endpoint(), nowMillis)) {
            planned.add(probe);
        }
    }

    /** @return whether the host of this endpoint may be probed now; it is then blocked for {@link #HOST_MILLIS} */
    private boolean reserveHost(Endpoint endpoint, long nowMillis) {
        if (!isHostFree(endpoint, nowMillis) || probedAt.size() >= HOSTS_MAX) {
            return false;
        }
        probedAt.put(host(endpoint), nowMillis);
        return true;
    }

    private boolean isHostFree(Endpoint endpoint, long nowMillis) {
        probedAt.values().removeIf(probed -> nowMillis - probed >= HOST_MILLIS);
        return !probedAt.containsKey(host(endpoint));
    }

    private static String host(Endpoint endpoint) {
        boolean isLocal = endpoint.ip().filter(IpAddress::isLoopback).isPresent();
        return isLocal ? endpoint.toString() : endpoint.host();
    }

    /** The deadline of the next sample; {@link Long#MAX_VALUE} if there is none. */
    long nextDeadlineMillis() {
        return samples.stream().mapToLong(Sample::dueMillis).min().orElse(Long.MAX_VALUE);
    }

    /** Evaluates due samples and dials the planned probes, except for excluded peers. */
    void wake(long nowMillis, Predicate<Door> isExcluded, Outbox out) {
        List<Sample> due = samples.stream()
                .filter(sample -> sample.dueMillis() <= nowMillis)
                .toList();
        for (Sample sample : due) {
            if (samples.remove(sample)) { // absent if an earlier sample has made the tracker suspected
                evaluate(sample, nowMillis);
            }
        }
        for (Probe probe : planned) {
            if (!isExcluded.test(probe.door())) {
                LinkId link = out.dial(
                        probe.door().endpoint(), Optional.of(probe.door().node()), timeoutMillis);
                pending.put(link, probe);
            }
        }
        planned.clear();
    }

    /** A dial of any kind has reached a peer with this proven node id. */
    void connected(LinkId outbound, NodeId proven) {
        hasAnyDialSucceeded = true;
        Probe probe = pending.remove(outbound);
        if (probe == null || !probe.door().node().equals(proven)) {
            return;
        }
        answered.put(outbound, probe);
        addResult(probe.claim(), true);
    }

    /** A dial of any kind has failed. */
    void failed(LinkId link) {
        answered.remove(link);
        Probe probe = pending.remove(link);
        if (probe != null) {
            addResult(probe.claim(), false);
        }
    }

    /** @return whether this link was an answered probe and can be closed */
    boolean takeAnswered(LinkId link) {
        return answered.remove(link) != null;
    }

    private void addResult(Claim claim, boolean hasAnswered) {
        if (hasAnyDialSucceeded || hasAnswered) {
            verdicts.accept(
                    claim.tracker(),
                    results.computeIfAbsent(claim, Results::new).add(hasAnswered));
        }
    }
}
