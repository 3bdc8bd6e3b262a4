package org.kindling.localnet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.PeerWaves;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * A tracker and peers on this machine, with funded accounts; for demonstrations, measurements and tests. The keys of
 * the accounts are derived from public values, so the network must not hold anything of value.
 *
 * <pre>{@code
 * try (LocalNetwork network = LocalNetwork.start(directory, 3)) {
 *     KindlingClient client = network.peer(0).client();
 *     client.awaitFinal(client.pay(network.wallet(0), client.address(network.wallet(1)), 5).id());
 * }
 * }</pre>
 *
 * <p>Peers and accounts are counted from 0. The first peers are the validators; with proof of work all peers mine. A
 * directory that has a network already is resumed. Changes are made by one thread; the state can be read by any. What
 * does not start or stop throws a {@link StartFailed}.
 */
public final class LocalNetwork implements AutoCloseable {
    private static final long POLL_MILLIS = 100;

    private final LocalNetworkBuilder.Plan plan;
    private final Facilities facilities;
    private final Optional<LocalTracker> tracker;
    private final List<LocalPeer> peers = new CopyOnWriteArrayList<>();
    private final List<Consumer<LocalPeer>> watchers = new CopyOnWriteArrayList<>();
    private volatile Set<Integer> cutOff = Set.of();

    LocalNetwork(LocalNetworkBuilder.Plan plan) {
        this.plan = plan;
        this.facilities = plan.sharedFacilities().orElseGet(Facilities::open);
        this.tracker = plan.hasTracker()
                ? Optional.of(
                        new LocalTracker(facilities.vertx(), plan.directory().resolve("tracker.port")))
                : Optional.empty();
    }

    /** Starts a tracker and this many peers in this JVM, and returns when the peers are linked. */
    public static LocalNetwork start(Path directory, int peers) {
        return builder(directory).peers(peers).start();
    }

    /** @param directory for the files of the network and its peers; created if it is missing, and never deleted */
    public static LocalNetworkBuilder builder(Path directory) {
        return new LocalNetworkBuilder(directory);
    }

    public NetworkSpec spec() {
        return plan.spec();
    }

    /** The wallet of a development account. */
    public Wallet wallet(int account) {
        return Wallet.of(DevKeys.key(spec().name(), account));
    }

    public LocalPeer peer(int number) {
        return peers.get(number);
    }

    /** All peers, the stopped ones too. */
    public List<LocalPeer> peers() {
        return List.copyOf(peers);
    }

    public List<LocalPeer> running() {
        return peers.stream().filter(LocalPeer::isRunning).toList();
    }

    /** The number of peers that the network starts with. */
    public int founders() {
        return plan.peers();
    }

    /** Empty for a network without a tracker. */
    public Optional<LocalTracker> tracker() {
        return tracker;
    }

    /** The event loops and workers of everything that runs in this JVM. */
    public Facilities facilities() {
        return facilities;
    }

    /** Passes each running peer to the watcher: now, and after each later start. */
    public void watch(Consumer<LocalPeer> watcher) {
        watchers.add(watcher);
        running().forEach(watcher);
    }

    /**
     * Starts the tracker and the first peers, and returns when each has a link. Without a tracker, each peer after the
     * first gets an invitation; if all are at home, they get no links.
     *
     * @param stopper ends the start early
     */
    public void start(Consumer<String> progress, Stopper stopper) {
        tracker.ifPresent(LocalTracker::start);
        boolean canLink = tracker.isPresent() || !plan.isAtHome(0);
        PeerWaves<LocalPeer> waves =
                new PeerWaves<>(founders(), LocalPeer::isLinked, progress, () -> stopper.pause(POLL_MILLIS));
        while (peers.size() < founders() && !stopper.isStopped()) {
            boolean isInvited = tracker.isEmpty() && !peers.isEmpty();
            if (isInvited && peers.size() == 1) {
                awaitAnswers(progress, stopper);
            }
            if (!stopper.isStopped()) {
                LocalPeer peer = add(isInvited ? Optional.of(requireInvitation()) : Optional.empty(), trackerUrls());
                if (canLink) {
                    waves.started(peer);
                }
            }
        }
    }

    /**
     * Waits until the APIs of all running peers answer. It has no time limit, because a peer with a long history may
     * start for minutes.
     */
    public void awaitAnswers(Consumer<String> progress, Stopper stopper) {
        List<LocalPeer> silent = new ArrayList<>(running());
        int all = silent.size();
        do {
            silent.removeIf(LocalPeer::hasAnswered);
            silent.forEach(LocalPeer::requireAlive);
            if (silent.isEmpty()) {
                return;
            }
            progress.accept((all - silent.size()) + " of " + all + " peers answer");
        } while (!stopper.pause(POLL_MILLIS));
    }

    /** Starts a further peer, which knows the network spec and the tracker, if there is one. */
    public LocalPeer add() {
        return add(Optional.empty(), trackerUrls());
    }

    /** Starts a further peer, which knows only the peers and trackers that the invitation names. */
    public LocalPeer add(Capsule invitation) {
        return add(Optional.of(invitation), invitation.trackers());
    }

    /**
     * Starts a further peer in this JVM with exactly these options, also at each restart. It may belong to another
     * network.
     */
    public LocalPeer add(PeerOptions options) {
        return add(Optional.of(options), Optional.empty(), options.trackers());
    }

    private LocalPeer add(Optional<Capsule> invitation, List<String> trackers) {
        return add(Optional.empty(), invitation, trackers);
    }

    private LocalPeer add(Optional<PeerOptions> options, Optional<Capsule> invitation, List<String> trackers) {
        LocalPeer peer = new LocalPeer(plan, facilities, peers.size(), options, trackers, this::started);
        peer.start(invitation, trackers);
        peers.add(peer);
        updateBans();
        return peer;
    }

    private void started(LocalPeer peer) {
        watchers.forEach(watcher -> watcher.accept(peer));
    }

    private List<String> trackerUrls() {
        return tracker.map(LocalTracker::url).stream().toList();
    }

    /**
     * An invitation from a random peer, preferably a linked one on the near side of a split that is not at home; empty
     * if no peer answers.
     */
    public Optional<Capsule> invitation() {
        List<LocalPeer> hosts = new ArrayList<>(running());
        Collections.shuffle(hosts);
        hosts.sort(Comparator.comparing(LocalPeer::isAtHome));
        hosts.sort(Comparator.comparing(host -> cutOff.contains(host.number())));
        // A newcomer without links may never have reached the network.
        Stream<LocalPeer> foundersFirst = hosts.stream().sorted(Comparator.comparing(host -> !host.isFounder()));
        return Stream.concat(hosts.stream().filter(LocalPeer::isLinked), foundersFirst)
                .flatMap(host -> host.invitation().stream())
                .findFirst();
    }

    /** As {@link #invitation}, but fails if no peer answers. */
    public Capsule requireInvitation() {
        return invitation().orElseThrow(() -> new StartFailed("no peer can invite another: none answers"));
    }

    /** Separates these peers from all others: both sides ban each other. An empty set ends the split. */
    public void split(Set<Integer> side) {
        cutOff = Set.copyOf(side);
        updateBans();
    }

    /** The peers on the far side of the split; none if there is no split. */
    public Set<Integer> cutOff() {
        return cutOff;
    }

    /** Makes the bans agree with the split. Call this repeatedly with processes: a starting one cannot be told yet. */
    public void updateBans() {
        running().parallelStream()
                .forEach(peer -> peer.banOnly(peers.stream()
                        .filter(other -> cutOff.contains(other.number()) != cutOff.contains(peer.number()))
                        .flatMap(other -> other.node().stream())
                        .collect(Collectors.toSet())));
    }

    /** Restarts the tracker and all stopped peers, and ends a split. */
    public void restore() {
        tracker.ifPresent(LocalTracker::start);
        peers.parallelStream().filter(peer -> !peer.isRunning()).forEach(LocalPeer::restart);
        split(Set.of());
    }

    /** Stops everything in order. The files stay. */
    @Override
    public void close() {
        try {
            LocalPeer.stopAll(peers());
            tracker.ifPresent(LocalTracker::kill);
        } finally {
            if (plan.sharedFacilities().isEmpty()) {
                Await.result(facilities.close(), "the event loops did not stop");
            }
        }
    }
}
