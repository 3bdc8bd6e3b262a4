package org.kindling.peer.core;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/** A peer whose clock, disk, workers and links are controlled by the test. */
public final class PeerFixture {
    public static final Limits LIMITS = Limits.standard();
    private static final long START = BlockFixture.GENESIS_MILLIS + 3_600_000;
    private static final int FRAME_BYTES = 300;

    public final List<Action> actions = new ArrayList<>();
    public final Peer peer;
    /** All persisted entries. */
    public final List<StoredEntry> written = new ArrayList<>();

    private final NetworkSpec spec;
    /** Host of the remote peer with this number. */
    public LongFunction<String> hosts = number -> "10.0.1." + number;

    /** The host of this peer as observed by all remote peers. */
    public String seenHost = "10.0.0.1";

    /** The software that all remote peers name. */
    public String agent = "other/1";

    /** Offset of the clocks of all remote peers. */
    public long theirsAheadMillis;

    /** Of this peer alone, so that a test can count its checks. */
    public final SignatureRule rule =
            SignatureRule.using(SignatureRule.available().get(0));

    /** The address book that a restart finds. */
    public SavedAddressBook savedBook = SavedAddressBook.nothing();

    public long now;

    public PeerFixture() {
        this(List.of(new Endpoint("10.0.0.1", 7000)));
    }

    PeerFixture(List<Endpoint> reachableAt) {
        this(reachableAt, List.of());
    }

    public PeerFixture(List<Endpoint> reachableAt, List<String> trackers) {
        this(BlockFixture.SPEC, START, reachableAt, trackers, StoredState.nothing(), id -> Optional.empty());
    }

    /** A peer that may be behind NAT, with hosts in the internet at the other end of its links. */
    public static PeerFixture atHome(List<String> trackers) {
        PeerFixture home = new PeerFixture(
                BlockFixture.SPEC,
                START,
                to -> {
                    to.trackers = trackers;
                    to.isPunching = true;
                },
                StoredState.nothing());
        home.hosts = number -> "60." + number + ".0.1";
        home.seenHost = "203.0.113.7";
        return home;
    }

    /** A first run in this network. */
    public PeerFixture(NetworkSpec spec) {
        this(spec, StoredState.nothing(), id -> Optional.empty());
    }

    /** A first run in this network, which was created ten seconds ago. */
    public static PeerFixture inNewNetwork(NetworkSpec spec) {
        return new PeerFixture(
                spec,
                BlockFixture.GENESIS_MILLIS + 10_000,
                List.of(new Endpoint("10.0.0.1", 7000)),
                List.of(),
                StoredState.nothing(),
                id -> Optional.empty());
    }

    public PeerFixture(NetworkSpec spec, StoredState storedState, Archive archive) {
        this(spec, START, List.of(new Endpoint("10.0.0.1", 7000)), List.of(), storedState, archive);
    }

    private PeerFixture(
            NetworkSpec spec,
            long now,
            List<Endpoint> reachableAt,
            List<String> trackers,
            StoredState storedState,
            Archive archive) {
        this(
                spec,
                now,
                to -> {
                    to.reachableAt = reachableAt;
                    to.trackers = trackers;
                    to.archive = archive;
                },
                storedState);
    }

    public PeerFixture(NetworkSpec spec, long now, Consumer<PeerSetup.Changes> change, StoredState storedState) {
        this.spec = spec;
        this.now = now;
        PeerSetup setup = PeerSetup.of(spec, BlockFixture.key("node"), new SplittableRandom(1))
                .with(to -> {
                    to.limits = LIMITS;
                    to.openPort = 7000;
                    to.rewardTo = BlockFixture.MINER;
                    change.accept(to);
                });
        peer = new Peer(setup, storedState, Instant.ofEpochMilli(now));
    }

    /** The peer after a restart, with the entries from its disk. */
    public PeerFixture restarted(long laterMillis) {
        return restarted(laterMillis, StoredState.Signatures.ON_DISK);
    }

    public PeerFixture restarted(long laterMillis, StoredState.Signatures signatures, String... trackers) {
        return restartedWith(laterMillis, signatures, to -> to.trackers = List.of(trackers));
    }

    public PeerFixture restartedWith(
            long laterMillis, StoredState.Signatures signatures, Consumer<PeerSetup.Changes> change) {
        Map<Hash, Block> blocks = new LinkedHashMap<>();
        Optional<LastFinal> last = Optional.empty();
        LastSigned signed = LastSigned.NOTHING;
        List<Certificate> certificates = new ArrayList<>();
        List<RuleChange> proposals = List.of();
        for (StoredEntry storedEntry : written) {
            if (storedEntry instanceof StoredEntry.CheckedBlock checked) {
                blocks.put(checked.block().id(), checked.block());
            } else if (storedEntry instanceof StoredEntry.FinalCheckpoint checkpoint) {
                last = Optional.of(checkpoint.last());
                checkpoint.last().proof().ifPresent(certificates::add);
            } else if (storedEntry instanceof StoredEntry.ValidatorSigned vote) {
                signed = vote.signed();
            } else if (storedEntry instanceof StoredEntry.Proposals saved) {
                proposals = saved.changes();
            }
        }
        StoredState storedState = new StoredState(
                blocks.values().stream().map(Block::header).toList(),
                Optional.empty(),
                List.of(),
                savedBook,
                1_000,
                signed,
                last,
                certificates,
                signatures,
                List.of(),
                proposals,
                Optional.empty());
        PeerFixture next = new PeerFixture(
                spec,
                now + laterMillis,
                change.andThen(to -> {
                    to.reachableAt = List.of(new Endpoint("10.0.0.1", 7000));
                    to.archive = id -> Optional.ofNullable(blocks.get(id));
                }),
                storedState);
        next.written.addAll(written);
        return next;
    }

    public static LinkId inbound(int number) {
        return new LinkId(Direction.INBOUND, number);
    }

    public static KeyPair owner(LinkId link) {
        return BlockFixture.key("owner of " + link);
    }

    public void step(Event event) {
        actions.addAll(peer.step(Instant.ofEpochMilli(now), event).actions());
    }

    /** Runs the first step and completes its disk writes. */
    public PeerFixture started() {
        step(new Event.TimerFired());
        serve();
        actions.clear();
        return this;
    }

    /** Completes all pending disk writes and computations, in order. */
    public void serve() {
        boolean isBusy = true;
        while (isBusy) {
            boolean isWritten = persistAll();
            isBusy = computeAll() || isWritten;
        }
    }

    public boolean persistAll() {
        return persist(action -> true);
    }

    /** Completes only the selected writes. */
    public boolean persist(Predicate<Action.Persist> chosen) {
        List<Action.Persist> open = take(Action.Persist.class, chosen);
        open.forEach(persist -> {
            written.addAll(persist.entries());
            step(new Event.Persisted(persist.token()));
        });
        return !open.isEmpty();
    }

    public boolean computeAll() {
        return compute(action -> true);
    }

    /** Completes only the selected computations. */
    public boolean compute(Predicate<Action.Compute> chosen) {
        List<Action.Compute> open = take(Action.Compute.class, chosen);
        open.forEach(compute ->
                step(new Event.Computed(compute.token(), compute.computation().run(rule))));
        return !open.isEmpty();
    }

    private <A extends Action> List<A> take(Class<A> kind, Predicate<A> chosen) {
        List<A> open = actions.stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .filter(chosen)
                .toList();
        actions.removeAll(open);
        return open;
    }

    public void connect(LinkId link) {
        step(new Event.Connected(link, owner(link).publicKey(), home(link), now));
    }

    /** Opens an established inbound link. */
    public LinkId linked(int number) {
        return linked(inbound(number));
    }

    public LinkId linked(LinkId link) {
        connect(link);
        hear(link, hello(link));
        serve();
        actions.clear();
        return link;
    }

    public void hear(LinkId link, Message message) {
        hear(link, message, FRAME_BYTES);
    }

    void hear(LinkId link, Message message, int sizeBytes) {
        step(new Event.MessageReceived(link, message, sizeBytes));
    }

    public void pass(long millis) {
        now += millis;
        step(new Event.TimerFired());
    }

    public Message.Hello hello(LinkId link) {
        return hello(link, new ChainTip(Height.GENESIS, peer.view().head().block(), BigInteger.ZERO));
    }

    public Message.Hello hello(LinkId link, ChainTip tip) {
        return new Message.Hello(
                Message.Hello.VERSION,
                spec.id(),
                record(owner(link), home(link)),
                tip,
                agent,
                now + theirsAheadMillis,
                seenHost);
    }

    public PeerRecord record(KeyPair key, Endpoint home) {
        return new PeerRecord.Content(
                        spec.id(), key.publicKey(), 1, List.of(home), List.of(Role.FULL), 0, now + 600_000)
                .sign(key);
    }

    private Endpoint home(LinkId link) {
        return new Endpoint(hosts.apply(link.number()), 7000);
    }

    public List<Message> sent(LinkId to) {
        return actions.stream()
                .filter(action ->
                        action instanceof Action.Send send && send.link().equals(to))
                .map(action -> ((Action.Send) action).message())
                .toList();
    }

    public <M extends Message> List<M> sent(LinkId to, Class<M> kind) {
        return sent(to).stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public List<Fact> facts() {
        return actions.stream()
                .filter(Action.Report.class::isInstance)
                .map(action -> ((Action.Report) action).fact())
                .toList();
    }

    public int links() {
        return peer.view().links().size();
    }
}
