package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.lab.fault.FalseValidator;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.tracker.Patience;

/** A tracker and validators of equal stake, each a separate process, numbered from 1. */
final class ValidatorCluster implements AutoCloseable {
    private static final int UNAVAILABLE = 503;
    private static final Path FAKETIME = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1");
    private static final Place HERE = new Place(List.of(), "", "");

    private final Path directoryPath;
    private final IntFunction<Place> places;
    private final Kindling tracker;
    private final String trackerUrl;
    private final Map<Integer, Kindling> running = new LinkedHashMap<>();
    private final List<Kindling> liars = new ArrayList<>();

    /**
     * Where a peer runs.
     *
     * @param through prefix of its command line, such as {@code ip netns exec NAME}
     * @param door address for peers; empty for any free port
     * @param desk address of its API
     */
    private record Place(List<String> through, String door, String desk) {
        List<String> options() {
            return door.isEmpty() ? List.of() : List.of("--listen", door, "--api-listen", desk);
        }
    }

    private ValidatorCluster(Path directoryPath, IntFunction<Place> places, Kindling tracker) throws Exception {
        this.directoryPath = directoryPath;
        this.places = places;
        this.tracker = tracker;
        this.trackerUrl = tracker.ready().path("tracker").asText();
    }

    /**
     * Creates the network and starts all validators.
     *
     * @param more options of the network
     */
    static ValidatorCluster of(int validators, Path directoryPath, String... more) throws Exception {
        found(validators, directoryPath, more);
        Kindling tracker = Kindling.start(directoryPath, "tracker", "--listen", "127.0.0.1:0", "--json");
        return new ValidatorCluster(directoryPath, number -> HERE, tracker).begun(validators);
    }

    /**
     * The same with each peer in its own network namespace and the tracker in the first; higher numbers share the last
     * namespace.
     */
    static ValidatorCluster on(NetworkNamespaces namespaces, int validators, Path directoryPath, String... more)
            throws Exception {
        found(validators, directoryPath, more);
        Kindling tracker = Kindling.start(
                namespaces.on(0), directoryPath, "tracker", "--listen", namespaces.address(0) + ":7070", "--json");
        IntFunction<Place> places = number -> {
            int machine = Math.min(number, namespaces.count()) - 1;
            return new Place(
                    namespaces.on(machine), namespaces.address(machine) + ":7000", namespaces.desk(machine) + ":7001");
        };
        return new ValidatorCluster(directoryPath, places, tracker).begun(validators);
    }

    private static void found(int validators, Path directoryPath, String... more) throws Exception {
        List<String> line = new ArrayList<>(List.of(
                "network",
                "create",
                "village",
                "--out",
                "village",
                "--validators",
                Integer.toString(validators),
                "--json"));
        line.addAll(List.of(more));
        Kindling.ask(directoryPath, line.toArray(String[]::new));
    }

    private ValidatorCluster begun(int validators) throws Exception {
        for (int number = 1; number <= validators; number++) {
            begin(number, "--network", "village", "--tracker", trackerUrl);
        }
        for (int number = 1; number <= validators; number++) {
            running.get(number).ready();
        }
        return this;
    }

    /**
     * Kills a validator and starts a {@link FalseVoter} with its key and address, which dials all others.
     */
    Kindling turnFalse(int number, FalseValidator.Vice vice) throws Exception {
        kill(number);
        List<String> others = running.keySet().stream()
                .map(other -> places.apply(other).door())
                .toList();
        Kindling liar = Kindling.startOther(
                places.apply(number).through(),
                directoryPath,
                FalseVoter.class,
                "village",
                "village/validator-" + number + ".wallet",
                vice.name(),
                places.apply(number).door(),
                String.join(",", others));
        liars.add(liar);
        liar.ready();
        return liar;
    }

    /** Copies a validator's key to another one. */
    void copyKey(int from, int to) throws IOException {
        Files.copy(
                directoryPath.resolve("village/validator-" + from + ".wallet"),
                directoryPath.resolve("village/validator-" + to + ".wallet"),
                StandardCopyOption.COPY_ATTRIBUTES);
    }

    /** Starts another validator with the tracker. */
    void join(int number) throws Exception {
        begin(number, "--network", "village", "--tracker", trackerUrl);
        running.get(number).ready();
    }

    /** Starts a miner without a vote. */
    void joinToMine(int number) throws Exception {
        run(List.of(), number, "--network", "village", "--tracker", trackerUrl, "--mine");
        running.get(number).ready();
    }

    private void begin(int number, String... more) throws IOException {
        begin(List.of(), number, more);
    }

    private void begin(List<String> clock, int number, String... more) throws IOException {
        List<String> options = new ArrayList<>(List.of("--validator", "village/validator-" + number + ".wallet"));
        options.addAll(List.of(more));
        run(clock, number, options.toArray(String[]::new));
    }

    private void run(List<String> clock, int number, String... more) throws IOException {
        List<String> through = new ArrayList<>(places.apply(number).through());
        through.addAll(clock);
        List<String> line = new ArrayList<>(List.of("peer", "--data", home(number), "--json"));
        line.addAll(places.apply(number).options());
        line.addAll(List.of(more));
        running.put(number, Kindling.start(through, directoryPath, line.toArray(String[]::new)));
    }

    /** Restarts a killed validator with its own disk, its key and these options. */
    void beginAgain(int number, String... options) throws Exception {
        begin(number, options);
        running.get(number).ready();
    }

    /** Options of a first start, for a validator whose disk was replaced. */
    String[] firstOptions() {
        return new String[] {"--network", "village", "--tracker", trackerUrl};
    }

    /** Deletes the data directory of a killed validator. */
    void loseDisk(int number) throws Exception {
        shell("rm -rf " + home(number));
    }

    /** Copies the data directory of a running validator. */
    void backUp(int number) throws Exception {
        shell("rm -rf backup-" + number + " && cp -a " + home(number) + " backup-" + number);
    }

    /** Replaces the data directory of a killed validator by its backup. */
    void restore(int number) throws Exception {
        loseDisk(number);
        shell("cp -a backup-" + number + " " + home(number));
    }

    private void shell(String line) throws Exception {
        Process process = new ProcessBuilder("bash", "-c", line)
                .directory(directoryPath.toFile())
                .inheritIO()
                .start();
        assertThat(process.waitFor()).as(line).isZero();
    }

    /**
     * The words before a command that runs with a shifted clock.
     *
     * <p>Rationale for the last variable: without it every timed wait of the JVM ends at once, which keeps a core busy.
     */
    static List<String> clockAhead(Duration shift) throws Exception {
        Duration ahead = Duration.ofMillis(shift.toMillis());
        assertThat(FAKETIME).as("apt-get install faketime").exists();
        List<String> clock = List.of(
                "env",
                "LD_PRELOAD=" + FAKETIME,
                "FAKETIME=" + (ahead.isNegative() ? "" : "+") + ahead.toMillis() / 1e3,
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
        assertThat(isAhead(clock, ahead)).as("the clock is ahead by %s", ahead).isTrue();
        return clock;
    }

    /** Starts a validator again with a {@link #clockAhead}. */
    void beginAgainAhead(int number, Duration ahead) throws Exception {
        begin(clockAhead(ahead), number);
        running.get(number).ready();
    }

    private static boolean isAhead(List<String> clock, Duration ahead) throws IOException {
        List<String> line = new ArrayList<>(clock);
        line.addAll(List.of("date", "+%s%3N"));
        Instant before = Instant.now().plus(ahead).truncatedTo(ChronoUnit.MILLIS);
        Process date = new ProcessBuilder(line).start();
        String said = new String(date.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        Instant theirs = Instant.ofEpochMilli(Long.parseLong(said.strip()));
        return !theirs.isBefore(before) && !theirs.isAfter(Instant.now().plus(ahead));
    }

    /** Lets killed validators create blocks for the slots they missed, each on its own disk. */
    void rewriteMissedSlots(List<Integer> killed, Instant since) throws IOException {
        try (Backdating coalition = new Backdating(since)) {
            for (int number : killed) {
                coalition.join(
                        directoryPath.resolve(home(number)),
                        Endpoint.parse(places.apply(number).door()),
                        WalletFile.read(directoryPath.resolve("village/validator-" + number + ".wallet")));
            }
            coalition.catchUp();
        }
    }

    /** SIGSTOP: its links stay open, and their data waits. */
    void suspend(int number) throws Exception {
        signal("STOP", number);
    }

    /** SIGCONT. */
    void resume(int number) throws Exception {
        signal("CONT", number);
    }

    private void signal(String name, int number) throws Exception {
        String pid = Long.toString(running.get(number).pid());
        assertThat(new ProcessBuilder("kill", "-" + name, pid).start().waitFor())
                .isZero();
    }

    /** Starts a peer without a validator key. */
    void follow(int number) throws Exception {
        run(List.of(), number, "--network", "village", "--tracker", trackerUrl);
        running.get(number).ready();
    }

    /** URL of the tracker, which a peer needs at each start. */
    String tracker() {
        return trackerUrl;
    }

    /** Restarts a killed peer without a validator key. */
    void followAgain(int number, String... options) throws Exception {
        run(List.of(), number, options);
        running.get(number).ready();
    }

    /** Restarts killed peers at the same time, each as it was first started. */
    void restart(List<Integer> killed) throws Exception {
        for (int number : killed) {
            if (Files.exists(wallet(number))) {
                begin(number, firstOptions());
            } else {
                run(List.of(), number, firstOptions());
            }
        }
        for (int number : killed) {
            running.get(number).ready();
        }
    }

    /** Bytes in the data directory of a killed peer. */
    long sizeOf(int number) throws IOException {
        long bytes = 0;
        try (Stream<Path> files = Files.walk(directoryPath.resolve(home(number)))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                bytes += Files.size(file);
            }
        }
        return bytes;
    }

    private Path wallet(int number) {
        return directoryPath.resolve("village/validator-" + number + ".wallet");
    }

    /** The process of a running peer. */
    Kindling process(int number) {
        return running.get(number);
    }

    /** SIGKILL. */
    void kill(int number) {
        running.remove(number).kill();
    }

    void killTracker() {
        tracker.kill();
    }

    static String home(int number) {
        return "peer-" + number;
    }

    ApiClient api(int number) throws IOException {
        return Kindling.api(directoryPath.resolve(home(number)));
    }

    JsonNode finality(int number) throws IOException {
        return read(number, "/v1/finality");
    }

    /** Reads from the API again while the peer is too busy to answer. */
    JsonNode read(int number, String path) throws IOException {
        AtomicReference<JsonNode> answer = new AtomicReference<>(MissingNode.getInstance());
        Patience.until("peer " + number + " answers " + path, () -> {
            try {
                answer.set(api(number).read(path));
                return true;
            } catch (ApiException refusal) {
                if (refusal.status() == UNAVAILABLE) {
                    return false;
                }
                throw refusal;
            }
        });
        return answer.get();
    }

    long height(int number) throws IOException {
        return read(number, "/v1/head").path("height").asLong();
    }

    /** The id of a peer's block at this height. */
    String block(int number, long height) throws IOException {
        return api(number).read("/v1/blocks/" + height).path("id").asText();
    }

    long finalHeight(int number) throws IOException {
        return finality(number).path("final").path("height").asLong();
    }

    /** Waits until a peer reports that finality has stalled. */
    void isStalled(int number) throws Exception {
        Patience.until(
                "validator " + number + " says that nothing becomes final",
                () -> finality(number).path("state").asText().equals("stalled"));
    }

    /** Waits until a block that does not exist yet is final at this peer. */
    void makesNewBlocksFinal(int number) throws Exception {
        long next = height(number) + 1;
        try {
            Patience.until("block " + next + " is final at peer " + number, () -> isFinal(number, next));
        } catch (AssertionError late) {
            throw new AssertionError(
                    late.getMessage() + "\nstatus: " + api(number).read("/v1/status") + "\nlog: "
                            + running.get(number).story(),
                    late);
        }
    }

    /** Waits until all running peers have a new final block, and expects that they have the same one. */
    void agreeOnNewFinalBlock() throws Exception {
        long height = Long.MAX_VALUE;
        for (int number : running.keySet()) {
            makesNewBlocksFinal(number);
            height = Math.min(height, finalHeight(number));
        }
        List<String> blocks = new ArrayList<>();
        for (int number : running.keySet()) {
            blocks.add(block(number, height));
        }
        assertThat(blocks).as("final blocks at height %s", height).containsOnly(blocks.get(0));
    }

    /** False also while the peer is too busy to answer. */
    private boolean isFinal(int number, long height) throws IOException {
        try {
            return finalHeight(number) >= height;
        } catch (ApiException busy) {
            return false;
        }
    }

    /** The log of all running peers that obey the rules. */
    String story() throws IOException {
        StringBuilder story = new StringBuilder();
        for (Kindling validator : running.values()) {
            story.append(validator.story());
        }
        return story.toString();
    }

    @Override
    public void close() {
        liars.forEach(Kindling::close);
        running.values().forEach(Kindling::close);
        tracker.close();
    }
}
