package org.kindling.localnet.compare;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.files.TextFile;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.PeerProcess;
import org.kindling.localnet.process.PeerWaves;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.NetworkSpec;

/** A hybrid network on this machine, each peer in a process of its own. Members are counted from 0. */
public final class ProcessNetwork implements AutoCloseable {
    private static final String MAIN_CLASS = "org.kindling.cli.Main";
    private static final int VALIDATORS_MAX = 20;
    private static final long POLL_MILLIS = 200;
    private static final long SPLIT_SECONDS = 3_600;

    private final Path folder;
    private final int founders;
    private final NetworkSpec spec;
    private final Facilities facilities = Facilities.open();
    private final Map<Integer, Member> members = new ConcurrentSkipListMap<>();
    private final StagedTracker tracker = new StagedTracker(facilities.vertx());
    private final Map<Integer, String> nodes = new HashMap<>();
    /** The members that each member has banned; bans outlast a restart. */
    private final Map<Integer, Set<Integer>> bans = new HashMap<>();

    private Set<Integer> side = Set.of();

    /** A member; its process is null while it is killed. */
    private static final class Member {
        private final Path folder;
        private volatile @Nullable PeerProcess process;
        private volatile @Nullable ApiClient api;
        private volatile long startedNanos;
        /** Time until the API answered, for every start. */
        private final List<Double> startSeconds = new ArrayList<>();

        Member(Path folder) {
            this.folder = folder;
        }
    }

    public ProcessNetwork(Path folder, int founders, long slotMillis) {
        this(folder, founders, slotMillis, founders);
    }

    /** @param accounts number of funded accounts */
    public ProcessNetwork(Path folder, int founders, long slotMillis, int accounts) {
        this.folder = folder;
        this.founders = founders;
        String name = "calibration";
        List<KeyPair> validators = StakeNetwork.freshKeys(Math.min(founders, VALIDATORS_MAX));
        StakeNetwork.writeKeys(folder, validators);
        this.spec = StakeNetwork.development(name, validators, slotMillis, accounts);
        NetworkDirectory.writeSpecIfAbsent(folder, spec);
    }

    public NetworkSpec spec() {
        return spec;
    }

    public KeyPair account(int member) {
        return DevKeys.key(spec.name(), member);
    }

    public void start(Consumer<String> progress, Stopper stopper) {
        tracker.start();
        PeerWaves<Integer> waves =
                new PeerWaves<>(founders, this::isLinked, progress, () -> stopper.pause(POLL_MILLIS));
        for (int number = 0; number < founders && !stopper.isStopped(); number++) {
            add(number, Optional.empty());
            waves.started(number);
        }
    }

    /** Waits until the APIs of all running members answer; the last one to start may still be starting. */
    public void awaitAnswers(Stopper stopper) {
        while (running().stream().anyMatch(number -> api(number).isEmpty()) && !stopper.isStopped()) {
            stopper.pause(POLL_MILLIS);
        }
    }

    /** Starts a new member, which knows the tracker and, if invited, also the peers that the capsule names. */
    void add(int number, Optional<String> capsule) {
        Member member = new Member(folder.resolve("peer-" + (number + 1)));
        members.put(number, member);
        run(number, member, capsule);
    }

    private void run(int number, Member member, Optional<String> capsule) {
        List<String> arguments = new ArrayList<>(List.of(
                "peer",
                "--data",
                member.folder.toString(),
                "--network",
                folder.toString(),
                "--tracker",
                tracker.url()));
        Path validator = StakeNetwork.keyFile(folder, number + 1);
        if (Files.exists(validator)) {
            arguments.addAll(List.of("--validator", validator.toString()));
        }
        capsule.ifPresent(text -> arguments.addAll(List.of("--join", text)));
        try {
            Files.deleteIfExists(member.folder.resolve(RunningPeer.API_FILE));
        } catch (IOException e) {
            throw new StartFailed("'" + member.folder + "' cannot be written: " + e.getMessage(), e);
        }
        member.api = null;
        member.startedNanos = System.nanoTime();
        member.process = PeerProcess.start(MAIN_CLASS, member.folder, arguments);
    }

    /** The API of a running member; empty until it has answered once. */
    public Optional<ApiClient> api(int number) {
        Member member = members.get(number);
        if (member == null || member.process == null) {
            return Optional.empty();
        }
        if (member.api == null) {
            member.api = connect(member);
        }
        return Optional.ofNullable(member.api);
    }

    private static @Nullable ApiClient connect(Member member) {
        Path url = member.folder.resolve(RunningPeer.API_FILE);
        if (!Files.exists(url)) {
            return null;
        }
        try {
            ApiClient api = new ApiClient(text(url), text(member.folder.resolve("api.token")));
            api.read("/livez");
            synchronized (member.startSeconds) {
                member.startSeconds.add((System.nanoTime() - member.startedNanos) / 1e9);
            }
            return api;
        } catch (IOException notReady) {
            return null;
        }
    }

    private static String text(Path file) throws IOException {
        return TextFile.value(file);
    }

    private boolean isLinked(int number) {
        return read(number, "/v1/status")
                .filter(status -> status.path("links").asInt() > 0)
                .isPresent();
    }

    /** Empty if the member does not answer. */
    public Optional<JsonNode> read(int number, String path) {
        Optional<ApiClient> api = api(number);
        try {
            return api.isPresent() ? Optional.of(api.get().read(path)) : Optional.empty();
        } catch (IOException killedOrBusy) {
            return Optional.empty();
        }
    }

    /** The process of a member that runs. */
    public ProcessHandle process(int number) {
        Member member = members.get(number);
        PeerProcess process = member == null ? null : member.process;
        if (process == null) {
            throw new StartFailed("peer " + (number + 1) + " does not run");
        }
        return process.process().toHandle();
    }

    /** CPU time of all members that run. */
    public Duration cpuTime() {
        Duration all = Duration.ZERO;
        for (Member member : members.values()) {
            PeerProcess process = member.process;
            if (process != null) {
                all = all.plus(process.process().info().totalCpuDuration().orElse(Duration.ZERO));
            }
        }
        return all;
    }

    /** Process ids of all running peers. */
    public List<Long> processIds() {
        List<Long> ids = new ArrayList<>();
        for (Member member : members.values()) {
            PeerProcess process = member.process;
            if (process != null) {
                ids.add(process.process().pid());
            }
        }
        return ids;
    }

    List<Integer> running() {
        return members.entrySet().stream()
                .filter(member -> member.getValue().process != null)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** All times from the start of a process until its API answered. */
    public List<Double> startSeconds() {
        List<Double> all = new ArrayList<>();
        for (Member member : members.values()) {
            synchronized (member.startSeconds) {
                all.addAll(member.startSeconds);
            }
        }
        return all;
    }

    StagedTracker tracker() {
        return tracker;
    }

    /** SIGKILL. */
    void kill(int number) {
        Member member = members.get(number);
        if (member != null && member.process != null) {
            member.process.process().destroyForcibly().onExit().join();
            member.process = null;
        }
    }

    /** Lets the members of both sides ban each other. */
    void split(Set<Integer> chosen) {
        side = Set.copyOf(chosen);
        updateBans();
    }

    void restore() {
        split(Set.of());
        tracker.start();
        members.forEach((number, member) -> {
            if (member.process == null) {
                run(number, member, Optional.empty());
            }
        });
    }

    /** Makes the bans agree with the split. Call this repeatedly: a member that is starting cannot be told yet. */
    void updateBans() {
        for (int number : running()) {
            if (!side.isEmpty() && !nodes.containsKey(number)) {
                read(number, "/v1/status")
                        .ifPresent(
                                status -> nodes.put(number, status.path("node").asText()));
            }
        }
        for (int number : running()) {
            api(number).ifPresent(api -> updateBans(number, api));
        }
    }

    private void updateBans(int number, ApiClient api) {
        Set<Integer> banned = bans.computeIfAbsent(number, none -> new HashSet<>());
        try {
            for (Map.Entry<Integer, String> other : nodes.entrySet()) {
                boolean isSeparated = side.contains(number) != side.contains(other.getKey());
                if (isSeparated && banned.add(other.getKey())) {
                    JsonNode unused = api.ban(other.getValue(), SPLIT_SECONDS, "split");
                } else if (!isSeparated && banned.remove(other.getKey())) {
                    JsonNode unused = api.unban(other.getValue());
                }
            }
        } catch (IOException e) {
            throw new StartFailed("peer " + (number + 1) + " did not change a ban: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        tracker.kill();
        running().parallelStream().forEach(this::kill);
        Await.result(facilities.close(), "the event loops did not stop");
    }
}
