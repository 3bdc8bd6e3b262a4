package org.kindling.peer.shell;

import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.VertxInternal;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.diagnosis.NatDiagnosis;
import org.kindling.peer.shell.net.ConnectionFailure;
import org.kindling.peer.shell.net.NetLimits;
import org.kindling.peer.shell.net.Transport;
import org.kindling.peer.shell.seed.LanSeed;
import org.kindling.peer.shell.tracker.TrackerIntroductions;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.SwarmProgress;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.message.Message;

/**
 * Fetches the network spec that a short capsule identifies only by its hash: asks the capsule's peers and those its
 * trackers list, a few at a time, until one returns a spec whose hash is the network id. If none does, all are asked
 * once more, after a pause and with a longer timeout. Rationale: on a machine that starts several peers at once every
 * answer is late.
 *
 * <p>If that takes more than a moment, the peers may be behind NAT: it then also punches holes to those that a tracker
 * introduces, and asks the local network if one of them is behind the same router.
 *
 * <p>It uses a temporary node key. Rationale: a machine that only fetches a spec need not reveal its identity. If
 * members refuse that key, a peer tries its own: it may have used the invitation up, and then lost its other files.
 */
public final class SpecFetcher {
    private static final long SEARCH_MILLIS = 60_000;
    private static final long DIAL_MILLIS = 5_000;
    private static final int RETRY_TIMEOUT_FACTOR = 3;
    private static final long PAUSE_MILLIS = 2_000;
    private static final int DIALS_PER_PEER = 8;
    private static final long REDIAL_MILLIS = 50;
    private static final long QUICK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int DIALS_AT_ONCE = 4;
    private static final int PEERS_MAX = 64;
    private static final long RECORD_MILLIS = 60_000;
    private static final long PUNCH_AFTER_MILLIS = 1_000;
    private static final long LAN_PAUSE_MILLIS = 500;

    /** A member tells a stranger no reason, and must not be taken for unreachable. */
    private static final String NOT_ADMITTED =
            "it runs, but closed the connection, as it does for an invitation that is no longer valid";

    private static final Set<ConnectionFailure.Reason> UNANSWERED = EnumSet.of(
            ConnectionFailure.Reason.TIMEOUT, ConnectionFailure.Reason.REFUSED, ConnectionFailure.Reason.UNREACHABLE);

    private final Facilities facilities;
    private final long timeoutMillis;

    public SpecFetcher(Facilities facilities) {
        this(facilities, DIAL_MILLIS);
    }

    /** @param timeoutMillis time limit for a connection, and then for the answer */
    SpecFetcher(Facilities facilities, long timeoutMillis) {
        this.facilities = facilities;
        this.timeoutMillis = timeoutMillis;
    }

    /** Fails with {@link SpecUnavailableException}, which lists every failed attempt, if no peer has the spec. */
    public Future<NetworkSpec> fetch(Capsule capsule) {
        return search(capsule, InetSocketAddress.createUnresolved("0.0.0.0", 0), null);
    }

    /**
     * @param punchFrom where it may listen, to punch holes from there: best where the peer will, because a firewall may
     *     admit only that port. It is free again when the result is there
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    Future<NetworkSpec> fetch(Capsule capsule, Optional<InetSocketAddress> punchFrom, KeyPair own) {
        return search(capsule, punchFrom.orElse(null), null)
                .recover(failure -> failure instanceof SpecUnavailableException refused
                                && refused.failures().containsValue(NOT_ADMITTED)
                        ? search(capsule, punchFrom.orElse(null), own).recover(again -> Future.failedFuture(failure))
                        : Future.failedFuture(failure));
    }

    private Future<NetworkSpec> search(Capsule capsule, @Nullable InetSocketAddress punchFrom, @Nullable KeyPair own) {
        Context context = ((VertxInternal) facilities.vertx()).createEventLoopContext();
        Promise<NetworkSpec> fetched = Promise.promise();
        context.runOnContext(
                here -> new Search(context, capsule, own).run(punchFrom).onComplete(fetched));
        return fetched.future();
    }

    /** One search, on one event loop. */
    private final class Search implements TrackerIntroductions.Listener {
        private final NetworkId network;
        /** The id that trackers and links show. */
        private final NetworkId announced;

        private final Capsule capsule;
        private final KeyPair temporary = KeyPair.generate(new SecureRandom());
        private final KeyPair key;
        private final Promise<NetworkSpec> fetched = Promise.promise();
        private final Transport transport;
        private final Context context;
        private final ArrayDeque<Candidate> waiting = new ArrayDeque<>();
        private final Map<LinkId, Candidate> dialling = new LinkedHashMap<>();
        private final Set<Endpoint> dialled = new LinkedHashSet<>();
        private final Map<String, String> failures = new LinkedHashMap<>();
        private long dialMillis;
        private int openTrackerRequests;
        private int openRedials;
        private long links;
        private long announces;
        private final Set<NodeId> named = new LinkedHashSet<>();
        private @Nullable TrackerIntroductions introductions;
        private @Nullable LanSeed lan;
        /** Whether an introduction may still lead to a peer. */
        private boolean isIntroducing;

        private boolean isPausing;
        private boolean hasConnected;
        private SpecUnavailableException.Nat nat = SpecUnavailableException.Nat.NO_SIGN;

        /**
         * A peer to ask.
         *
         * @param dials how often it was dialled
         * @param dialledNanos when it was dialled last
         */
        private record Candidate(Endpoint endpoint, Optional<NodeId> expected, int dials, long dialledNanos) {
            Candidate(Endpoint endpoint, Optional<NodeId> expected) {
                this(endpoint, expected, 0, 0);
            }

            Candidate dialled() {
                return new Candidate(endpoint, expected, dials + 1, System.nanoTime());
            }

            /** Whether another dial may soon succeed. A peer that is busy or just starting ends connections at once. */
            boolean isWorthAnotherDial() {
                return dials < DIALS_PER_PEER && System.nanoTime() - dialledNanos < QUICK_NANOS;
            }
        }

        Search(Context context, Capsule capsule, @Nullable KeyPair own) {
            this.key = own == null ? temporary : own;
            // With the longer timeout, all are asked only once.
            this.dialMillis = (own == null ? 1 : RETRY_TIMEOUT_FACTOR) * timeoutMillis;
            this.context = context;
            this.capsule = capsule;
            this.network = capsule.network();
            this.announced = capsule.announcedId();
            this.transport = new Transport(
                    facilities.vertx(),
                    context,
                    key,
                    announced.magic(),
                    NetLimits.standard(),
                    facilities.workers().urgent(),
                    facilities.wayOut(),
                    Instant::now,
                    this::handle);
        }

        Future<NetworkSpec> run(@Nullable InetSocketAddress punchFrom) {
            long timer = facilities.vertx().setTimer(SEARCH_MILLIS, late -> context.runOnContext(here -> fail()));
            fetched.future().onComplete(over -> facilities.vertx().cancelTimer(timer));
            capsule.doors().forEach(door -> named.add(door.node()));
            List<String> introducers = TrackerIntroductions.introducers(capsule.trackers());
            if (punchFrom != null
                    && !introducers.isEmpty()
                    && !facilities.wayOut().isProxied()) {
                isIntroducing = true;
                later(
                        PUNCH_AFTER_MILLIS,
                        () -> transport
                                .listen(punchFrom.getHostString(), punchFrom.getPort())
                                .onComplete(bound -> introduce(bound, introducers)));
            }
            askAll();
            Promise<Void> stopped = Promise.promise();
            fetched.future().onComplete(over -> context.runOnContext(here -> stop().onComplete(stopped)));
            return stopped.future().transform(down -> fetched.future());
        }

        /** Completes when nothing listens any more. */
        private Future<Void> stop() {
            if (lan != null) {
                lan.close();
            }
            if (introductions == null) {
                transport.shutdown();
                return Future.succeededFuture();
            }
            introductions.close();
            return transport.shutdown();
        }

        /** Runs a task after a pause, unless the search is over by then. */
        private void later(long pauseMillis, Runnable task) {
            facilities
                    .vertx()
                    .setTimer(
                            pauseMillis,
                            due -> context.runOnContext(here -> {
                                if (!fetched.future().isComplete()) {
                                    task.run();
                                }
                            }));
        }

        private void introduce(AsyncResult<Integer> bound, List<String> introducers) {
            if (bound.failed()
                    || fetched.future().isComplete()
                    || !transport.port().share()) {
                exhausted();
                return;
            }
            introductions = new TrackerIntroductions(
                    new TrackerIntroductions.Origin(context, transport.port(), announced, key, capsule.renewedSecret()),
                    facilities.wayOut().names(),
                    this);
            introductions.add(named);
            introductions.start(introducers);
        }

        @Override
        public void punch(NodeId node, Endpoint endpoint) {
            nat = SpecUnavailableException.Nat.BLOCKS_PUNCHES;
            LinkId link = new LinkId(Direction.OUTBOUND, ++links);
            dialling.put(link, new Candidate(endpoint, Optional.of(node), DIALS_PER_PEER, System.nanoTime()));
            transport.dial(new Action.Dial(link, endpoint, Optional.of(node), timeoutMillis, Action.Dial.Mode.PUNCH));
        }

        @Override
        public void sharesRouter() {
            if (lan == null) {
                lan = LanSeed.asking(facilities.vertx(), announced, NodeId.of(key.publicKey()));
                askLan(lan);
            }
        }

        /** Asks again and again. Rationale: the offer has only just made that peer announce itself. */
        private void askLan(LanSeed seed) {
            seed.ask()
                    .onSuccess(answer -> later(1, () -> {
                        for (Endpoint hint : answer.hints()) {
                            if (dialled.size() < PEERS_MAX && dialled.add(hint)) {
                                dial(new Candidate(hint, Optional.empty()));
                            }
                        }
                        later(LAN_PAUSE_MILLIS, () -> askLan(seed));
                    }));
        }

        @Override
        public void upgradeLost(String tracker) {
            failures.put(TrackerUrl.withoutKey(tracker), "it " + NatDiagnosis.UPGRADE_LOST);
        }

        @Override
        public void exhausted() {
            isIntroducing = false;
            dialMore();
        }

        private void askAll() {
            isPausing = false;
            dialled.clear();
            waiting.clear();
            for (Door door : capsule.doors()) {
                waiting.add(new Candidate(door.endpoint(), Optional.of(door.node())));
            }
            capsule.trackers().forEach(this::askTracker);
            dialMore();
        }

        private void askTracker(String tracker) {
            openTrackerRequests++;
            TrackerUrl.swarm(tracker)
                    .map(this::askBitTorrentTracker)
                    .orElseGet(() -> askKindlingTracker(tracker))
                    .onComplete(answer -> context.runOnContext(here -> {
                        openTrackerRequests--;
                        if (answer.failed()) {
                            failures.put(
                                    TrackerUrl.withoutKey(tracker),
                                    answer.cause().getMessage());
                        } else if (answer.result().isEmpty()) {
                            failures.put(TrackerUrl.withoutKey(tracker), "it lists no peer of this network");
                        } else {
                            waiting.addAll(answer.result());
                            answer.result().forEach(listed -> listed.expected().ifPresent(named::add));
                            if (introductions != null) {
                                introductions.add(named);
                            }
                        }
                        dialMore();
                    }));
        }

        private Future<List<Candidate>> askKindlingTracker(String tracker) {
            PeerRecord.Content content = new PeerRecord.Content(
                    capsule.listedId(),
                    temporary.publicKey(),
                    announces++,
                    List.of(),
                    List.of(),
                    0,
                    System.currentTimeMillis() + RECORD_MILLIS);
            Announce announce = new Announce(
                    capsule.listedId(), content.sign(temporary), Announce.Occasion.STARTED, Announce.WANT_USUAL);
            return facilities
                    .trackers()
                    .announce(tracker, announce)
                    .map(reply -> reply.records().stream()
                            .flatMap(record -> record.endpoints().stream()
                                    .map(at -> new Candidate(at, Optional.of(record.nodeId()))))
                            .toList());
        }

        /** Announces without a port, so that no other peer connects to this one. */
        private Future<List<Candidate>> askBitTorrentTracker(TrackerUrl tracker) {
            SwarmAnnounce announce = new SwarmAnnounce(
                    InfoHash.of(capsule.listedId()),
                    PeerId.of(capsule.listedId(), NodeId.of(temporary.publicKey())),
                    0,
                    SwarmProgress.NEVER_DONE,
                    SwarmEvent.STARTED,
                    Announce.WANT_MAX);
            return facilities
                    .trackers()
                    .announce(tracker, announce)
                    .map(reply -> reply.peers().stream()
                            .filter(peer -> tracker.canKnow(peer.address()))
                            .map(peer -> new Candidate(peer.endpoint(), Optional.empty()))
                            .toList());
        }

        private void dialMore() {
            while (!fetched.future().isComplete()
                    && dialling.size() < DIALS_AT_ONCE
                    && dialled.size() < PEERS_MAX
                    && !waiting.isEmpty()) {
                Candidate candidate = waiting.remove();
                if (dialled.add(candidate.endpoint())) {
                    dial(candidate);
                }
            }
            if (dialling.isEmpty()
                    && !isPausing
                    && openRedials == 0
                    && openTrackerRequests == 0
                    && !fetched.future().isComplete()) {
                askAgain();
            }
        }

        private void dial(Candidate candidate) {
            LinkId link = new LinkId(Direction.OUTBOUND, ++links);
            dialling.put(link, candidate.dialled());
            transport.dial(new Action.Dial(link, candidate.endpoint(), candidate.expected(), dialMillis));
        }

        /** Dials a peer again after a pause, which grows. */
        private void dialLater(Candidate candidate) {
            openRedials++;
            later(REDIAL_MILLIS * candidate.dials(), () -> {
                openRedials--;
                dial(candidate);
            });
        }

        private void handle(Event event) {
            if (event instanceof Event.Connected accepted && accepted.link().direction() == Direction.INBOUND) {
                context.runOnContext(here -> transport.close(accepted.link()));
            } else if (event instanceof Event.Connected connected) {
                hasConnected = true;
                if (introductions != null) {
                    introductions.reached(NodeId.of(connected.key()));
                }
                greet(connected);
            } else if (event instanceof Event.MessageReceived received
                    && received.message() instanceof Message.Knock
                    && dialling.containsKey(received.link())) {
                transport.send(received.link(), new Message.GetSpec());
                transport.flush();
            } else if (event instanceof Event.MessageReceived received
                    && received.message() instanceof Message.Spec answer) {
                accept(received.link(), answer.spec());
            } else if (event instanceof Event.DialFailed failed) {
                ended(failed.link(), failed.reason());
            } else if (event instanceof Event.Disconnected closed) {
                ended(closed.link(), capsule.secret().isPresent() ? NOT_ADMITTED : closed.reason());
            } else if (event instanceof Event.DecodeFailed undecodable) {
                close(undecodable.link(), undecodable.fault().text());
            }
        }

        /**
         * Requests the spec; in a private network, first shows the invitation. A peer that cannot know the spec needs
         * no check: the spec itself is checked.
         */
        private void greet(Event.Connected connected) {
            Message first = capsule.secret()
                    .<Message>map(secret -> new Message.Knock(secret.proof(
                            key.publicKey(),
                            connected.key(),
                            capsule.invitation().map(invitation -> invitation.credentialOf(key.publicKey())))))
                    .orElseGet(Message.GetSpec::new);
            transport.send(connected.link(), first);
            transport.flush();
            limitTime(connected.link());
        }

        /** Limits the time for an answer, so that a silent peer does not block the others. */
        private void limitTime(LinkId link) {
            later(dialMillis, () -> {
                if (dialling.containsKey(link)) {
                    close(link, "it accepted the connection and sent no answer");
                }
            });
        }

        private void accept(LinkId link, NetworkSpec spec) {
            if (spec.id().equals(network)) {
                fetched.tryComplete(spec);
            } else {
                close(link, "it answered with the spec of another network");
            }
        }

        private void close(LinkId link, String reason) {
            transport.close(link);
            failed(link, reason);
        }

        private void ended(LinkId link, String reason) {
            Candidate candidate = dialling.get(link);
            if (candidate != null && candidate.isWorthAnotherDial()) {
                dialLater(candidate);
            }
            failed(link, reason);
        }

        private void failed(LinkId link, String reason) {
            Candidate candidate = dialling.remove(link);
            if (candidate != null) {
                failures.put(candidate.endpoint().toString(), reason);
                if (nat == SpecUnavailableException.Nat.NO_SIGN && isUnanswered(candidate.endpoint())) {
                    nat = SpecUnavailableException.Nat.POSSIBLE;
                }
                dialMore();
            }
        }

        /** Whether the latest dial has failed as one to a peer behind NAT does. */
        private boolean isUnanswered(Endpoint endpoint) {
            ConnectionFailure failure = transport.recentFailures().all().get(endpoint.toString());
            return failure != null
                    && !endpoint.isLoopback()
                    && failure.proxy().isEmpty()
                    && UNANSWERED.contains(failure.reason());
        }

        private void askAgain() {
            if (dialMillis > timeoutMillis || failures.isEmpty()) {
                if (!isIntroducing) {
                    fail();
                }
            } else {
                isPausing = true;
                dialMillis = RETRY_TIMEOUT_FACTOR * timeoutMillis;
                later(Math.max(1, facilities.delays().applyAsLong(PAUSE_MILLIS)), this::askAll);
            }
        }

        private void fail() {
            fetched.tryFail(new SpecUnavailableException(
                    network,
                    failures,
                    capsule.secret().isPresent(),
                    hasConnected ? SpecUnavailableException.Nat.NO_SIGN : nat));
        }
    }
}
