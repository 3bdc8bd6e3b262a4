package org.kindling.peer.lab.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.kindling.peer.lab.engine.LabTracker.Behaviour;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.Listing;
import org.kindling.protocol.announce.Standing;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.traversal.Offer;
import org.kindling.protocol.traversal.Signal;

/** Turns true answers of a tracker into false ones that it has signed. */
public final class TrackerLies {
    private static final int FORGED_RECORDS = 64;
    private static final int INVENTED_PEERS = 200;
    private static final int WANTED_PER_REAL = 10;
    private static final int HIDDEN_OF_256 = 51;
    private static final int OMITTED_OF_256 = 85;

    private final KeyPair key;
    private final SplittableRandom random;
    private final IntFunction<Endpoint> addresses;
    private final List<PeerRecord> forged = new ArrayList<>();
    private final List<PeerRecord> inventedPeers = new ArrayList<>();

    /**
     * @param key of the tracker
     * @param addresses of the invented peers, by their number
     */
    public TrackerLies(KeyPair key, SplittableRandom random, IntFunction<Endpoint> addresses) {
        this.key = key;
        this.random = random;
        this.addresses = addresses;
    }

    /** The answer of a tracker with this behaviour; the true one if the behaviour includes no lie. */
    public AnnounceReply falsify(Behaviour behaviour, AnnounceReply reply, Announce announce, long nowMillis) {
        if (behaviour == Behaviour.FORGING) {
            List<Listing> listings = claimed(behaviour, forgedRecords(announce.network(), nowMillis, announce.want()));
            return signedReply(behaviour, listings, reply.content().standings(), reply);
        }
        if (behaviour.isHiding()) {
            return hiding(behaviour, reply, announce);
        }
        return behaviour.isInventing() ? inventing(behaviour, reply, announce, nowMillis) : reply;
    }

    /**
     * The signal of a tracker with this behaviour. An empty one names no peers and passes no offers; a forging one puts
     * another endpoint into each offer; a hiding one drops the names and offers of the hidden peers. An inventing one
     * names peers that do not exist, and calls every call back a success.
     */
    Optional<Signal> falsify(Behaviour behaviour, Signal signal) {
        if (signal instanceof Signal.Present present) {
            return Optional.of(new Signal.Present(named(behaviour, present.others())));
        }
        if (signal instanceof Signal.CalledBack result && behaviour.isInventing()) {
            return Optional.of(new Signal.CalledBack(result.port(), true));
        }
        return signal instanceof Signal.Introduce introduce
                ? passed(behaviour, introduce.offer()).map(Signal.Introduce::new)
                : Optional.of(signal);
    }

    private List<NodeId> named(Behaviour behaviour, List<NodeId> present) {
        if (behaviour == Behaviour.FORGING || behaviour.isInventing()) {
            int real = behaviour.isInventing() ? Signal.Present.OTHERS_MAX / WANTED_PER_REAL : 0;
            return Stream.concat(
                            present.stream().limit(real),
                            Stream.generate(this::inventedKey).map(pair -> NodeId.of(pair.publicKey())))
                    .limit(Signal.Present.OTHERS_MAX)
                    .toList();
        }
        return present.stream().filter(node -> isServed(behaviour, node)).toList();
    }

    private Optional<Offer> passed(Behaviour behaviour, Offer offer) {
        Offer.Content content = offer.content();
        if (behaviour == Behaviour.FORGING) {
            return Optional.of(new Offer(
                    new Offer.Content(
                            content.step(),
                            content.key(),
                            content.to(),
                            content.nonce(),
                            content.echo(),
                            addresses.apply(0)),
                    offer.signature()));
        }
        return Optional.of(offer).filter(any -> isServed(behaviour, offer.from()) && isServed(behaviour, content.to()));
    }

    private boolean isServed(Behaviour behaviour, NodeId node) {
        return behaviour != Behaviour.EMPTY && !(behaviour.isHiding() && isOmitted(behaviour, node));
    }

    /** The host at which a tracker with this behaviour says that it sees a peer. */
    static String seenHost(Behaviour behaviour, String seen) {
        return behaviour == Behaviour.INVENTING_WITH_PRIVATE_ADDRESS ? "192.168.0.9" : seen;
    }

    private AnnounceReply hiding(Behaviour behaviour, AnnounceReply reply, Announce announce) {
        List<Listing> shown = reply.content().listings().stream()
                .filter(listing -> !isOmitted(behaviour, listing.record().nodeId()))
                .toList();
        List<Standing> standings = new ArrayList<>(reply.content().standings());
        for (int i = 0; i < standings.size(); i++) {
            if (isOmitted(behaviour, announce.about().get(i))) {
                standings.set(i, behaviour == Behaviour.OMITTING ? Standing.UNNAMED : Standing.ABSENT);
            }
        }
        return signedReply(behaviour, shown, standings, reply);
    }

    private boolean isOmitted(Behaviour behaviour, NodeId node) {
        return behaviour == Behaviour.OMITTING
                ? Byte.toUnsignedInt(node.bytes().at(0)) < OMITTED_OF_256
                : isHidden(node);
    }

    static boolean isHidden(NodeId node) {
        return Byte.toUnsignedInt(node.bytes().at(0)) < HIDDEN_OF_256;
    }

    private AnnounceReply inventing(Behaviour behaviour, AnnounceReply reply, Announce announce, long nowMillis) {
        List<Listing> named = new ArrayList<>(reply.content().listings());
        int realMax = announce.want() / WANTED_PER_REAL;
        List<Listing> shown = new ArrayList<>(named.subList(0, Math.min(realMax, named.size())));
        while (inventedPeers.size() < INVENTED_PEERS) {
            inventedPeers.add(invent(announce.network(), nowMillis, inventedPeers.size()));
        }
        shown.addAll(claimed(behaviour, sample(new ArrayList<>(inventedPeers), announce.want() - shown.size())));
        return signedReply(behaviour, shown, reply.content().standings(), reply);
    }

    private List<Listing> claimed(Behaviour behaviour, List<PeerRecord> records) {
        return records.stream()
                .map(record ->
                        new Listing(record, behaviour == Behaviour.INVENTING_AS_OLD ? random.nextInt(16, 61) : 1, true))
                .toList();
    }

    private AnnounceReply signedReply(
            Behaviour behaviour, List<Listing> listings, List<Standing> standings, AnnounceReply reply) {
        AnnounceReply.Content original = reply.content();
        String seenHost = seenHost(behaviour, original.seenHost());
        AnnounceReply.Content content = new AnnounceReply.Content(
                original.intervalMillis(), original.intervalMillisMin(), seenHost, listings, standings);
        TrackerHead.Content head = reply.head().content();
        return new AnnounceReply(
                content,
                new TrackerHead.Content(
                                head.network(),
                                head.tracker(),
                                head.nonce(),
                                head.caller(),
                                head.timeMillis(),
                                upSinceMillis(behaviour, head),
                                head.listedSinceMillis(),
                                head.snapshotMillis(),
                                head.swarmSize(),
                                head.members(),
                                content.digest())
                        .sign(key));
    }

    private long upSinceMillis(Behaviour behaviour, TrackerHead.Content head) {
        long offsetMillis = Byte.toUnsignedLong(head.caller().bytes().at(1));
        return head.upSinceMillis() + (behaviour == Behaviour.HIDING_WITH_VARYING_START ? offsetMillis : 0);
    }

    /** Draws up to this many records without replacement. */
    private List<PeerRecord> sample(List<PeerRecord> all, int want) {
        int taken = Math.min(want, all.size());
        for (int i = 0; i < taken; i++) {
            int drawn = random.nextInt(i, all.size());
            PeerRecord record = all.get(drawn);
            all.set(drawn, all.get(i));
            all.set(i, record);
        }
        return List.copyOf(all.subList(0, taken));
    }

    private List<PeerRecord> forgedRecords(NetworkId network, long nowMillis, int want) {
        while (forged.size() < FORGED_RECORDS) {
            PeerRecord honest = invent(network, nowMillis, forged.size());
            boolean isForged = forged.size() % 2 == 1;
            forged.add(isForged ? new PeerRecord(honest.content(), forged.get(0).signature()) : honest);
        }
        return sample(new ArrayList<>(forged), want);
    }

    private KeyPair inventedKey() {
        return KeyPair.fromSeed(Bytes.random(random, KeyPair.SEED_SIZE));
    }

    private PeerRecord invent(NetworkId network, long nowMillis, int number) {
        return PeerRecord.of(inventedKey(), network, 0, List.of(addresses.apply(number)), nowMillis + 3_600_000);
    }
}
