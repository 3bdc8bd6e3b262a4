package org.kindling.localnet;

import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.link.BanRequest;
import org.kindling.api.link.BansAnswer;
import org.kindling.api.status.ProbeAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.PeerDirectory;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.PeerProcess;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.RunningPeer.ApiAddress;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.NatOptions;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.NetworkSpec;

/** A peer of a {@link LocalNetwork}, in this JVM or in a process of its own. It keeps its identity over restarts. */
public final class LocalPeer {
    private static final Duration SPLIT = Duration.ofDays(365);
    private static final String SILENT = " does not run, or does not answer yet";
    private static final String BAN_REASON = "split";
    private static final NatOptions AT_HOME =
            new NatOptions(/* isPunching= */ true, /* isMapping= */ false, /* isRouterSimulated= */ true);

    private final LocalNetworkBuilder.Plan plan;
    private final Facilities facilities;
    private final int number;

    /** Empty if the network chooses the options. */
    private final Optional<PeerOptions> given;

    private final List<String> trackers;
    private final Consumer<LocalPeer> onStart;
    private final Optional<Path> keyFile;
    private final Optional<KeyPair> key;

    /** Bans outlast a restart. */
    private final Set<NodeId> banned = new HashSet<>();

    private final List<Double> startSeconds = new CopyOnWriteArrayList<>();

    /** At most one of these two is set; none while the peer is stopped. */
    private volatile @Nullable RunningPeer inJvm;

    private volatile @Nullable PeerProcess process;

    /** Null until the API of this run has answered. */
    private volatile @Nullable Api api;

    private volatile @Nullable NodeId node;
    private volatile long startNanos;

    private record Api(String url, PeerClient client) {
        Api(String url, String token) {
            this(url, PeerClient.of(url, token));
        }
    }

    LocalPeer(
            LocalNetworkBuilder.Plan plan,
            Facilities facilities,
            int number,
            Optional<PeerOptions> given,
            List<String> trackers,
            Consumer<LocalPeer> onStart) {
        this.plan = plan;
        this.facilities = facilities;
        this.number = number;
        this.given = given;
        this.trackers = trackers;
        this.onStart = onStart;
        this.keyFile = Optional.of(StakeNetwork.keyFile(plan.directory(), number + 1))
                .filter(file -> isFounder() && Files.exists(file));
        this.key = plan.isProcesses() ? Optional.empty() : keyFile.map(plan.keyReader());
    }

    /** Counted from 0. */
    public int number() {
        return number;
    }

    /** Whether the network has started with it. */
    public boolean isFounder() {
        return given.isEmpty() && number < plan.peers();
    }

    /** Whether it is behind a simulated router. */
    public boolean isAtHome() {
        return given.isEmpty() && plan.isAtHome(number);
    }

    /** Its data directory. */
    public Path directory() {
        return given.map(PeerOptions::directory).orElseGet(() -> NetworkDirectory.peer(plan.directory(), number));
    }

    /** Whether it was started, and not stopped or killed since. */
    public boolean isRunning() {
        return inJvm != null || process != null;
    }

    /** Empty while it is stopped, and for a process. */
    public Optional<RunningPeer> inJvm() {
        return Optional.ofNullable(inJvm);
    }

    /** The process in which it runs. */
    public ProcessHandle process() {
        PeerProcess own = process;
        return own == null ? ProcessHandle.current() : own.process().toHandle();
    }

    /** The time from each of its starts until its API answered. */
    public List<Double> startSeconds() {
        return List.copyOf(startSeconds);
    }

    // ------------------------------------------------------------------ start and stop

    /** Starts a stopped peer again, from its data directory. */
    public void restart() {
        start(Optional.empty(), trackers);
    }

    /** As {@link #restart}, but does not name a tracker to it. */
    public void restartWithoutTracker() {
        start(Optional.empty(), List.of());
    }

    void start(Optional<Capsule> invitation, List<String> trackerUrls) {
        if (isRunning()) {
            throw new IllegalStateException(this + " runs already; stop or kill it first");
        }
        api = null;
        startNanos = System.nanoTime();
        if (given.isPresent()) {
            startInJvm(given.get().asking(trackerUrls));
        } else if (plan.isProcesses()) {
            startProcess(plan.admitting(invitation), trackerUrls);
        } else {
            startInJvm(options(invitation, trackerUrls));
        }
        onStart.accept(this);
    }

    private boolean isMiner() {
        return plan.spec().rules() instanceof NetworkSpec.Rules.ProofOfWork;
    }

    /**
     * An invited newcomer fetches the network spec from the peers that its invitation names. Among homes it may reach
     * none of them, and has the spec as from a capsule file.
     */
    private PeerOptions options(Optional<Capsule> invitation, List<String> trackerUrls) {
        PeerOptions options = PeerOptions.in(directory())
                .within(plan.limits())
                .storing(plan.files())
                .listeningOn(plan.host(), 0)
                .asking(trackerUrls);
        options = isFounder() || isAtHome() || invitation.isEmpty() ? options.of(plan.spec()) : options;
        options = isAtHome() ? options.traversing(AT_HOME) : options;
        options = plan.admitting(invitation).map(options::invitedBy).orElse(options);
        options = key.isPresent() ? options.validating(key.get()) : options;
        return isMiner() ? options.mining() : options;
    }

    private void startInJvm(PeerOptions options) {
        RunningPeer started = RunningPeer.start(facilities, options, ApiAddress.ANY_LOOPBACK_PORT);
        node = started.node().node();
        connected(new Api(started.apiUrl(), started.node().apiToken()));
        inJvm = started;
        // The JDK may still hold a connection to the previous run. A read replaces it; a change would fail on it.
        Optional<ProbeAnswer> _ = read(PeerRoutes.LIVE.at());
        started.node().stopped().onFailure(failure -> {
            if (started.equals(inJvm)) {
                plan.exits().accept(this + " ended: " + failure.getMessage());
            }
        });
    }

    private void startProcess(Optional<Capsule> invitation, List<String> trackerUrls) {
        List<String> arguments = new ArrayList<>(List.of(
                "peer",
                "--data",
                directory().toString(),
                "--network",
                plan.directory().toString()));
        if (isMiner()) {
            arguments.add("--mine");
        }
        FileSettings files = plan.files();
        files.quotaBytes().ifPresent(bytes -> arguments.add("--file-quota=" + bytes));
        files.shareBytes().ifPresent(bytes -> arguments.add("--file-share=" + bytes));
        if (files.reserveBytes() != FileSettings.STANDARD.reserveBytes()) {
            arguments.add("--file-reserve=" + files.reserveBytes());
        }
        if (files.uploadBytesPerSecond() > 0) {
            arguments.add("--file-upload=" + files.uploadBytesPerSecond());
        }
        keyFile.ifPresent(file -> arguments.addAll(List.of("--validator", file.toString())));
        trackerUrls.forEach(url -> arguments.addAll(List.of("--tracker", url)));
        invitation.ifPresent(capsule -> arguments.addAll(List.of("--join", capsule.text())));
        try {
            Files.deleteIfExists(directory().resolve(RunningPeer.API_FILE));
        } catch (IOException e) {
            throw new StartFailed("'" + directory() + "' cannot be written: " + FileFailure.reason(e), e);
        }
        PeerProcess started = PeerProcess.start("org.kindling.cli.Main", directory(), arguments);
        process = started;
        started.onExit(() -> {
            if (started.equals(process)) {
                plan.exits().accept(this + " ended; its log is " + directory().resolve("peer.log"));
            }
        });
    }

    /** Fails if its process has ended by itself. */
    void requireAlive() {
        if (!process().isAlive()) {
            throw new StartFailed(this + " ended before it was ready; its log is "
                    + directory().resolve("peer.log"));
        }
    }

    /** Stops it in order. */
    public void stop() {
        stopAll(List.of(this));
    }

    /** Stops peers at the same time. Rationale: the remaining ones would try to replace the lost links. */
    static void stopAll(List<LocalPeer> peers) {
        List<RunningPeer> inJvm = new ArrayList<>();
        List<PeerProcess> processes = new ArrayList<>();
        peers.forEach(peer -> peer.end(inJvm::add, processes::add));
        processes.forEach(each -> each.process().destroy());
        processes.forEach(PeerProcess::close);
        RunningPeer.closeAll(inJvm);
    }

    /** Stops it without any cleanup, like a power failure. */
    public void kill() {
        end(RunningPeer::kill, own -> own.process().destroyForcibly().onExit().join());
    }

    private void end(Consumer<RunningPeer> endInJvm, Consumer<PeerProcess> endProcess) {
        Optional<RunningPeer> peer = inJvm();
        Optional<PeerProcess> own = Optional.ofNullable(process);
        inJvm = null;
        process = null;
        api = null;
        peer.ifPresent(endInJvm);
        own.ifPresent(endProcess);
    }

    // ------------------------------------------------------------------ API

    /** A client that pays and waits through this peer. Ask for a new one after a restart. */
    public KindlingClient client() throws IOException {
        return KindlingClient.connect(api());
    }

    /** A client of every route, with the token. */
    public PeerClient api() throws IOException {
        return connection().orElseThrow(() -> new IOException(this + SILENT)).client();
    }

    public String apiUrl() {
        return connection().orElseThrow(() -> new StartFailed(this + SILENT)).url();
    }

    /** Whether it runs, and its API has answered since its start. */
    public boolean hasAnswered() {
        return connection().isPresent();
    }

    private Optional<Api> connection() {
        Api known = api;
        return known == null && process != null ? connect() : Optional.ofNullable(known);
    }

    private synchronized Optional<Api> connect() {
        Path url = directory().resolve(RunningPeer.API_FILE);
        if (api == null && Files.exists(url)) {
            try {
                Api found =
                        new Api(TextFile.value(url), TextFile.value(directory().resolve(PeerDirectory.TOKEN_FILE)));
                node = found.client().status().node();
                connected(found);
            } catch (IOException | IllegalArgumentException notReady) {
                return Optional.empty();
            }
        }
        return Optional.ofNullable(api);
    }

    private void connected(Api found) {
        startSeconds.add((System.nanoTime() - startNanos) / 1e9);
        api = found;
    }

    /** Empty if the peer is stopped or too busy, or refuses the request. */
    public <A> Optional<A> read(ApiRoute.Target<Void, A> target) {
        try {
            return Optional.of(api().call(target));
        } catch (IOException stoppedOrBusy) {
            return Optional.empty();
        }
    }

    /** Empty if it does not answer. */
    public Optional<StatusAnswer> status() {
        return read(PeerRoutes.STATUS.at());
    }

    boolean isLinked() {
        return status().filter(status -> status.links() > 0).isPresent();
    }

    /** Empty until it has answered once. */
    public Optional<NodeId> node() {
        return node != null || hasAnswered() ? Optional.ofNullable(node) : Optional.empty();
    }

    /** A capsule with which another peer can join; empty if it does not answer. */
    public Optional<Capsule> invitation() {
        return read(PeerRoutes.CAPSULE.at()).map(answer -> {
            try {
                return Capsule.parse(answer.capsule());
            } catch (MalformedException e) {
                throw new StartFailed(this + " created an invalid capsule: " + e.getMessage(), e);
            }
        });
    }

    /** Bans these nodes, and lifts the other bans of earlier calls. Does nothing until the peer answers. */
    void banOnly(Set<NodeId> nodes) {
        if (nodes.equals(banned) || !hasAnswered()) {
            return;
        }
        List<Future<Void>> changes = new ArrayList<>();
        nodes.stream().filter(other -> !banned.contains(other)).forEach(other -> changes.add(setBan(other, true)));
        banned.stream().filter(other -> !nodes.contains(other)).forEach(other -> changes.add(setBan(other, false)));
        banned.clear();
        banned.addAll(nodes);
        Await.result(Future.join(changes), this + " did not change a ban");
    }

    /** A peer in this JVM is told directly. Rationale: a split of 50 peers takes 1,250 bans, and must look sudden. */
    private Future<Void> setBan(NodeId other, boolean isBanned) {
        RunningPeer own = inJvm;
        if (own != null) {
            return own.node()
                    .instruct(
                            isBanned
                                    ? new Instruction.Ban(other.hex(), BAN_REASON, SPLIT.toMillis())
                                    : new Instruction.Unban(other.hex()));
        }
        try {
            BansAnswer _ = isBanned
                    ? api().call(PeerRoutes.BAN.at(), new BanRequest(other.hex(), SPLIT.toSeconds(), BAN_REASON))
                    : api().call(PeerRoutes.UNBAN.at(other.hex()));
            return Future.succeededFuture();
        } catch (IOException e) {
            return Future.failedFuture(e);
        }
    }

    @Override
    public String toString() {
        return "the peer in " + directory();
    }
}
