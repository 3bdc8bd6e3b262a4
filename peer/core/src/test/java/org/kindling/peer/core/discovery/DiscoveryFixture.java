package org.kindling.peer.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.session.ExpiredLink;
import org.kindling.peer.core.session.HandshakeResult;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.Listing;
import org.kindling.protocol.announce.Standing;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.bittorrent.SwarmCounts;
import org.kindling.protocol.bittorrent.SwarmPeer;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/** The discovery of one peer in a simulated environment: the test decides which peers, trackers and seeds answer. */
public final class DiscoveryFixture {
    public static final String TRACKER = "http://tracker.example";
    public static final String SECOND_TRACKER = "http://second.example";
    private static final NetworkSpec SPEC = new NetworkSpec(
            "testnet",
            0,
            "testnet",
            1,
            new NetworkSpec.Rules.ProofOfWork(1_000, Target.EASIEST.bits(), 60_000),
            Amount.of(1),
            Amount.of(1),
            List.of());
    public static final NetworkId NETWORK = SPEC.id();
    public static final KeyPair TRACKER_KEY =
            KeyPair.fromSeed(Hash.sha256(new byte[] {1}).bytes());
    public static final long TRACKER_UP = 1_000;
    public static final long START_MILLIS = 1_000_000;

    public final RemotePeer self = peer(0);
    /** The record that this peer advertises; it may have another address. */
    public RemotePeer advertised = self;

    public final Sessions sessions;
    public final Discovery discovery;
    /** Sessions that were closed as soon as they were established. */
    final List<Session> closedFeelers = new ArrayList<>();

    /** Links that discovery wanted closed. */
    public final List<ExpiredLink> expiredLinks = new ArrayList<>();
    /** The total work of the best chain while no blocks arrive; 0 while they do. */
    public long tipStuckAt;

    /** The announce interval that trackers request. */
    public long intervalMillis = 60_000;

    public long intervalMillisMin = 15_000;

    /** The ticket of trackers that delay admission; empty if they list this peer. */
    public Bytes ticket = Bytes.EMPTY;

    /** Since when trackers list this peer. */
    public long listedSinceMillis = TRACKER_UP;

    /** The address at which trackers see this peer. */
    public String seenHost = "127.0.0.1";

    private final Outbox out = new Outbox();
    private long nextInbound;
    public long now = START_MILLIS;

    /** @param trackers base URLs */
    public DiscoveryFixture(long seed, List<String> trackers, List<SavedPeer> remembered, Door... doors) {
        this(seed, trackers, List.of(), remembered, doors);
    }

    public DiscoveryFixture(
            long seed, List<String> trackers, List<Seed> seeds, List<SavedPeer> remembered, Door... doors) {
        this(seed, TrackerService.STANDBY, trackers, seeds, remembered, doors);
    }

    public DiscoveryFixture(
            long seed,
            TrackerService service,
            List<String> trackers,
            List<Seed> seeds,
            List<SavedPeer> remembered,
            Door... doors) {
        SplittableRandom random = new SplittableRandom(seed);
        this.sessions = new Sessions(self.node(), NETWORK, Limits.standard(), random);
        SavedAddressBook book = new SavedAddressBook(Bytes.wrap(new byte[SavedAddressBook.SECRET_SIZE]), remembered);
        this.discovery =
                new Discovery(self.node(), setup(self, service, trackers, seeds, List.of(doors)), book, random);
    }

    public static PeerSetup setup(RemotePeer self, List<String> trackers, List<Door> doors) {
        return setup(self, TrackerService.STANDBY, trackers, List.of(), doors);
    }

    private static PeerSetup setup(
            RemotePeer self, TrackerService service, List<String> trackers, List<Seed> seeds, List<Door> doors) {
        return PeerSetup.of(SPEC, self.pair(), new SplittableRandom(1)).with(to -> {
            to.reachableAt = List.of(self.endpoint());
            to.openPort = self.endpoint().port();
            to.trackers = trackers;
            to.seeds = seeds;
            to.doors = doors;
            to.trackerService = service;
        });
    }

    public static RemotePeer peer(int number) {
        return RemotePeer.of(NETWORK, number, new Endpoint("127.0.0.1", 10_000 + number));
    }

    public static List<RemotePeer> peers(int count) {
        List<RemotePeer> peers = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            peers.add(peer(i));
        }
        return peers;
    }

    public static SavedPeer remembered(RemotePeer peer, long lastMetMillis, boolean isAnchor) {
        return new SavedPeer(
                peer.node(),
                peer.endpoint(),
                Optional.of(peer.record()),
                "tracker",
                lastMetMillis,
                lastMetMillis,
                isAnchor);
    }

    /** Saved entries of peers that were linked once; none is an anchor. */
    public static List<SavedPeer> remembered(List<RemotePeer> peers) {
        return peers.stream().map(peer -> remembered(peer, 5_000, false)).toList();
    }

    public DiscoveryContext context() {
        long work = tipStuckAt > 0 ? tipStuckAt : now;
        return new DiscoveryContext(
                advertised.record(), sessions, tip(work), tip(work), block -> Optional.empty(), false);
    }

    public static ChainTip tip(long work) {
        return new ChainTip(Height.of(1), Hash.ZERO, BigInteger.valueOf(work));
    }

    /** Wakes discovery now. @return its actions */
    public List<Action> wake() {
        expiredLinks.addAll(discovery.wake(now, context(), out));
        return out.drain();
    }

    /** Advances to the next deadline, but at most to this moment, and wakes discovery. @return its actions */
    public List<Action> advanceTo(long mostMillis) {
        now = Math.max(now, Math.min(mostMillis, discovery.nextDeadline()));
        return wake();
    }

    /** Advances from deadline to deadline until there are dials or this much time has passed. */
    public List<Action.Dial> nextDials(long mostMillis) {
        long end = now + mostMillis;
        List<Action.Dial> dials = dials(wake());
        while (dials.isEmpty() && now < end) {
            dials = dials(advanceTo(end));
        }
        return dials;
    }

    public static <T> List<T> only(Class<T> kind, List<Action> actions) {
        return actions.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public static List<Action.Dial> dials(List<Action> actions) {
        return only(Action.Dial.class, actions);
    }

    public static List<Announce.Occasion> announces(List<Action> actions) {
        return only(Action.AskTracker.class, actions).stream()
                .map(ask -> ask.announce().occasion())
                .toList();
    }

    public static <T extends Fact> List<T> facts(Class<T> kind, List<Action> actions) {
        return only(Action.Report.class, actions).stream()
                .map(Action.Report::fact)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    static List<SavedPeer> saved(List<Action> actions) {
        return only(Action.Persist.class, actions).stream()
                .flatMap(persist -> persist.entries().stream())
                .filter(StoredEntry.AddressBook.class::isInstance)
                .flatMap(entry -> ((StoredEntry.AddressBook) entry).book().peers().stream())
                .toList();
    }

    /** This peer answers the dial and completes the handshake. */
    public Session answer(Action.Dial dial, RemotePeer peer) {
        discovery.connected(dial.link(), peer.node(), now);
        return establish(dial.link(), peer);
    }

    public Session connectInbound(RemotePeer peer) {
        return establish(RemotePeer.inbound(++nextInbound), peer);
    }

    private Session establish(LinkId link, RemotePeer peer) {
        assertThat(sessions.connected(peer.on(link), now, false)).isEmpty();
        HandshakeResult handshakeResult = sessions.handshake(link, peer.hello(), now);
        Session session = ((HandshakeResult.Established) handshakeResult).session();
        if (!discovery.established(session, now, out)) {
            closedFeelers.add(session);
            sessions.closed(session.link());
            discovery.lost(session, now);
        }
        return session;
    }

    public void refuse(Action.Dial dial) {
        discovery.dialFailed(dial.link(), LinkEnd.of(LinkEnd.Kind.NOT_CONNECTED, "connection refused"), now);
    }

    public void lose(Session session) {
        sessions.closed(session.link());
        discovery.lost(session, now);
    }

    /** The number of peer exchange requests. */
    public static long peerRequests(List<Action> actions) {
        return only(Action.Send.class, actions).stream()
                .filter(send -> send.message() instanceof Message.GetPeers)
                .count();
    }

    public List<PeerRecord> trackerAnswers(String tracker, PeerRecord... records) {
        List<Listing> listings =
                Stream.of(records).map(record -> new Listing(record, 1, false)).toList();
        return trackerAnswers(tracker, TRACKER_KEY, listings, node -> Standing.UNNAMED);
    }

    /** Empty if the tracker was not queried. */
    public List<PeerRecord> trackerAnswers(
            String tracker, KeyPair key, List<Listing> listings, Function<NodeId, Standing> standing) {
        return discovery
                .peerSources()
                .question(tracker)
                .map(asked -> discovery
                        .peerSources()
                        .trackerAnswered(
                                new Event.TrackerAnswered(tracker, reply(asked, key, listings, standing)), now, out))
                .orElse(List.of());
    }

    private AnnounceReply reply(
            Announce asked, KeyPair key, List<Listing> listings, Function<NodeId, Standing> standing) {
        AnnounceReply.Content content = new AnnounceReply.Content(
                intervalMillis,
                intervalMillisMin,
                seenHost,
                listings,
                asked.about().stream().map(standing).toList(),
                ticket);
        long listedSince = ticket.isEmpty() ? listedSinceMillis : 0;
        return new AnnounceReply(content, head(self, key, content.digest(), asked.nonce(), TRACKER_UP, listedSince));
    }

    /**
     * The signed head of an answer of the tracker with this key to this peer, which is listed since the tracker
     * started.
     */
    public TrackerHead head(RemotePeer to, KeyPair key, Hash answer, Bytes nonce, long upSinceMillis) {
        return head(to, key, answer, nonce, upSinceMillis, upSinceMillis);
    }

    private TrackerHead head(
            RemotePeer to, KeyPair key, Hash answer, Bytes nonce, long upSinceMillis, long listedSinceMillis) {
        long look = now / 10_000 * 10_000;
        return new TrackerHead.Content(
                        NETWORK,
                        key.publicKey(),
                        nonce,
                        to.node(),
                        now,
                        upSinceMillis,
                        listedSinceMillis,
                        look,
                        3,
                        Hash.sha256(Long.toString(look).getBytes(StandardCharsets.US_ASCII)),
                        answer)
                .sign(key);
    }

    /** A BitTorrent tracker answers with these peers and intervals. */
    void swarmAnswers(String tracker, int intervalSeconds, int minIntervalSeconds, Endpoint... peers) {
        List<SwarmPeer> named = Stream.of(peers)
                .map(peer -> new SwarmPeer(peer.ip().orElseThrow(), peer.port()))
                .toList();
        SwarmReply reply = new SwarmReply(
                intervalSeconds,
                minIntervalSeconds,
                new SwarmCounts(0, named.size(), SwarmCounts.UNSAID),
                named,
                SwarmReply.Notes.NONE);
        discovery.peerSources().swarmAnswered(new Event.SwarmAnswered(tracker, reply), now, out);
    }

    public void failTracker(String tracker) {
        discovery
                .peerSources()
                .trackerSilent(
                        new Event.TrackerSilent(tracker, TrackerFault.Kind.NO_ANSWER.with("connection refused")),
                        now,
                        out);
    }

    public List<PeerRecord> seedAnswers(Seed seed, List<Endpoint> hints, PeerRecord... records) {
        return discovery
                .peerSources()
                .seedAnswered(new Event.SeedAnswered(seed, hints, List.of(records), ""), now, out);
    }

    public void failSeed(Seed seed) {
        discovery
                .peerSources()
                .seedSilent(new Event.SeedSilent(seed, SourceReason.UNKNOWN_NAME, "unknown domain name"), out);
    }

    public List<Action> drain() {
        return out.drain();
    }

    /** A tracker that fails and recovers; time advances until it is queried. */
    public record SilentTracker(DiscoveryFixture fixture, String tracker) {
        public void begin() {
            ask();
            fixture.failTracker(tracker);
            fixture.drain();
        }

        public void end() {
            ask();
            fixture.trackerAnswers(tracker);
            fixture.drain();
        }

        private void ask() {
            while (fixture.discovery.peerSources().question(tracker).isEmpty()) {
                fixture.advanceTo(fixture.now + 1_000);
            }
        }
    }
}
