package org.kindling.cli.localnet;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.Main;
import org.kindling.cli.key.ValidatorKey;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.network.ConsensusOption.Consensus;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.TextFile;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.PeerProcess;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.RunningPeer.ApiAddress;
import org.kindling.localnet.show.NetworkPage;
import org.kindling.localnet.show.RunningNetwork;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.disk.store.RememberedPort;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;

/** A tracker and peers on this machine, in this process or in one process per peer. */
final class UpNetwork implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int ANY_PORT = 0;
    /** A peer with a long history may start for minutes. */
    private static final Duration FIRST_PEER_MAX = Duration.ofHours(24);

    /**
     * One peer of the network.
     *
     * @param stop stops it, and returns when it has stopped
     * @param here the peer, if it runs in this process
     */
    record Member(Path folder, long pid, Runnable stop, Optional<RunningPeer> here) {
        boolean isRunning() {
            return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
        }

        /** Whether its API responds. */
        boolean answers() {
            return read("/livez").isPresent();
        }

        /** Whether it is linked to another peer. */
        boolean isLinked() {
            return read("/v1/status")
                    .filter(status -> status.path("links").asInt() > 0)
                    .isPresent();
        }

        /** Empty while the API does not respond. */
        private Optional<JsonNode> read(String path) {
            try {
                Path file = folder.resolve(RunningPeer.API_FILE);
                return Files.exists(file)
                        ? Optional.of(new ApiClient(TextFile.value(file), "").read(path))
                        : Optional.empty();
            } catch (IOException e) {
                return Optional.empty();
            }
        }
    }

    private final Path data;
    private final NetworkSpec network;
    private final boolean isProcesses;
    private final Limits limits;
    private final Facilities facilities = Facilities.open();
    private final Vertx vertx = facilities.vertx();
    private final Consumer<String> exits;
    private volatile boolean isClosing;
    private final List<Member> members = new ArrayList<>();
    /** For peers in this process, to restart them. */
    private final Map<Integer, PeerOptions> options = new ConcurrentHashMap<>();

    private @Nullable NetworkPage page;
    private Optional<Tracker> tracker = Optional.empty();

    /**
     * @param limits of the peers in this process
     * @param exits receives a message for every peer that ends before the network is closed; called on any thread
     */
    UpNetwork(Path data, NetworkSpec network, boolean isProcesses, Limits limits, Consumer<String> exits) {
        this.limits = limits;
        this.exits = exits;
        this.data = data;
        this.network = network;
        this.isProcesses = isProcesses;
    }

    String startTracker() {
        Tracker started = Await.result(
                RememberedPort.in(data.resolve("tracker.port")).listen(ANY_PORT, this::tracker, UpNetwork::port),
                "the tracker did not start");
        tracker = Optional.of(started);
        return started.url();
    }

    private Future<Tracker> tracker(int port) {
        return Tracker.start(vertx, TrackerOptions.standard().listeningOn(HOST, port));
    }

    private static int port(Tracker tracker) {
        return URI.create(tracker.url()).getPort();
    }

    /**
     * Starts peer {@code number}, with the key of validator {@code number} if there is one. Without a tracker, peers
     * after the first get a capsule of the first one.
     */
    Member startPeer(int number, Optional<String> trackerUrl) {
        Path folder = folder(number);
        Optional<String> invitation = trackerUrl.isEmpty() && number > 1 ? Optional.of(capsule()) : Optional.empty();
        Optional<Path> validator =
                Optional.of(StakeNetwork.keyFile(data, number)).filter(Files::exists);
        Member member = isProcesses
                ? process(folder, validator, trackerUrl, invitation)
                : inProcess(number, validator, trackerUrl, invitation);
        members.add(member);
        return member;
    }

    List<Member> members() {
        return members;
    }

    private Path folder(int number) {
        return data.resolve("peer-" + number);
    }

    private PeerOptions plainOptions(int number) {
        PeerOptions plain = PeerOptions.in(folder(number)).of(network).within(limits);
        return isOnStake() ? plain : plain.mining();
    }

    private Member inProcess(
            int number, Optional<Path> validator, Optional<String> trackerUrl, Optional<String> invitation) {
        Path folder = folder(number);
        Optional<ValidatorKey> key = validator.map(ValidatorKey::open);
        PeerOptions plain = plainOptions(number);
        PeerOptions own = key.map(held -> plain.validating(held.key())).orElse(plain);
        options.put(number, own);
        PeerOptions asking = own.asking(trackerUrl.stream().toList());
        RunningPeer peer = RunningPeer.start(
                facilities,
                invitation.map(capsule -> asking.invitedBy(parse(capsule))).orElse(asking),
                ApiAddress.ANY_LOOPBACK_PORT);
        peer.node()
                .stopped()
                .onFailure(failure -> reportExit("the peer in " + folder + " ended: " + failure.getMessage()));
        return new Member(
                folder,
                ProcessHandle.current().pid(),
                () -> {
                    peer.close();
                    key.ifPresent(ValidatorKey::close);
                },
                Optional.of(peer));
    }

    /** Opens the page of the network; empty if the peers run in processes of their own. */
    Optional<String> openPage() {
        if (isProcesses) {
            return Optional.empty();
        }
        NetworkPage opened = NetworkPage.open(new RunningNetwork(
                network,
                facilities,
                members.stream().flatMap(member -> member.here().stream()).toList(),
                index -> options.computeIfAbsent(index + 1, this::plainOptions),
                tracker,
                tracker.map(UpNetwork::port).orElse(0)));
        page = opened;
        return Optional.of(opened.url());
    }

    private Member process(
            Path folder, Optional<Path> validator, Optional<String> trackerUrl, Optional<String> invitation) {
        List<String> arguments =
                new ArrayList<>(List.of("peer", "--data", folder.toString(), "--network", data.toString()));
        if (!isOnStake()) {
            arguments.add("--mine");
        }
        validator.ifPresent(file -> arguments.addAll(List.of("--validator", file.toString())));
        trackerUrl.ifPresent(url -> arguments.addAll(List.of("--tracker", url)));
        invitation.ifPresent(capsule -> arguments.addAll(List.of("--join", capsule)));
        forgetOldAddress(folder);
        PeerProcess process = PeerProcess.start("org.kindling.cli.Main", folder, arguments);
        process.onExit(() -> reportExit("the peer in " + folder + " ended; its log is " + folder.resolve("peer.log")));
        return new Member(folder, process.pid(), process::close, Optional.empty());
    }

    private boolean isOnStake() {
        return Consensus.of(network) == Consensus.STAKE;
    }

    private void reportExit(String message) {
        if (!isClosing) {
            exits.accept(message);
        }
    }

    private static void forgetOldAddress(Path folder) {
        try {
            Files.deleteIfExists(folder.resolve(RunningPeer.API_FILE));
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "'" + folder + "' cannot be written: " + e.getMessage(), e);
        }
    }

    private String capsule() {
        Member first = members.get(0);
        WaitOption.until(
                "the first peer to answer",
                FIRST_PEER_MAX,
                () -> first.answers() || !first.isRunning() || ShutdownSignal.isRequested());
        return first.read("/v1/capsule")
                .orElseThrow(() -> new CommandFailed(ExitCode.FAILED, "the first peer does not answer"))
                .path("capsule")
                .asText();
    }

    private static Capsule parse(String text) {
        try {
            return Capsule.parse(text);
        } catch (MalformedException e) {
            throw new IllegalStateException("a peer created an invalid capsule", e);
        }
    }

    @Override
    public void close() {
        isClosing = true;
        if (page != null) {
            page.close();
        }
        members.parallelStream().forEach(member -> member.stop().run());
        tracker.ifPresent(running -> Await.result(running.close(), "the tracker did not stop"));
        Await.result(facilities.close(), "the workers did not stop");
        Await.result(vertx.close(), "the event loops did not stop");
    }
}
