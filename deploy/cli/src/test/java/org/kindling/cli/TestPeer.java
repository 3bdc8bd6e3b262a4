package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.PublicOption;
import org.kindling.cli.peer.PeerLaunch;
import org.kindling.cli.peer.ProductionOption;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.Production;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.peer.shell.api.wallet.PublicOptions;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;
import picocli.CommandLine;

/**
 * A data directory of a {@link TestNetwork}, and the peer that runs in it. {@link #start}, {@link #serve} and
 * {@link #spawn} take options of {@code kindling peer}. A process costs seconds; it is for signals and SIGKILL.
 */
public final class TestPeer {
    private static final int UNAVAILABLE = 503;

    private final TestNetwork network;
    private final String name;
    private final Queue<String> facts = new ConcurrentLinkedQueue<>();
    private List<String> through = List.of();
    private String door = "";
    private String always = "";
    private String url = "";
    private Optional<String> wallet = Optional.empty();
    private @Nullable LocalPeer inJvm;
    private volatile @Nullable Kindling process;

    TestPeer(TestNetwork network, String name) {
        this.network = network;
        this.name = name;
    }

    /** Serves wallets at each start, always at the same {@link #url}. */
    TestPeer servingWalletsAt(String host) {
        int port = FreePort.take();
        url = "http://" + host + ":" + port;
        always += " --public-listen 127.0.0.1:" + port + " --public-url " + url;
        return this;
    }

    String url() {
        return url;
    }

    /** Starts with this wallet as {@code --validator} whenever the file exists. */
    TestPeer holding(String file) {
        wallet = Optional.of(file);
        return this;
    }

    /** The wallet with which it votes, if that is not its own key. */
    Optional<String> wallet() {
        return wallet.filter(file -> Files.exists(network.directory().resolve(file)));
    }

    void placeOn(NetworkNamespaces namespaces, int machine) {
        through = namespaces.on(machine);
        door = namespaces.address(machine) + ":7000";
        always += " --listen " + door + " --api-listen " + namespaces.desk(machine) + ":7001";
    }

    /** The words before a command that runs in its namespace. */
    List<String> through() {
        return through;
    }

    /** Its address for other peers, in a namespace. */
    String door() {
        return door;
    }

    public Path directory() {
        return network.directory().resolve(name);
    }

    public String key() {
        return network.key(name);
    }

    // ------------------------------------------------------------------ start and stop

    /** Starts it in this JVM, on loopback. */
    public TestPeer start(String options, Object... values) {
        PeerLaunch service = new PeerLaunch();
        CommandLine command = new CommandLine(service);
        Path validator = command.parseArgs(words(options, values).toArray(String[]::new))
                .matchedOptionValue("--validator", null);
        PeerOptions plain =
                mixin(command, ProductionOption.class).addTo(service.options(directory()), Optional.empty());
        start(
                validator == null
                        ? plain
                        : plain.validating(WalletFile.read(validator))
                                .recordingSignaturesIn(Production.signerRecordOf(validator)));
        mixin(command, PublicOption.class)
                .options()
                .ifPresent(wallets -> inJvm().serveWallets(network.local().facilities(), wallets));
        return this;
    }

    public TestPeer start() {
        return start("");
    }

    /** For what the command cannot say; begin with {@link #options}. */
    public TestPeer start(PeerOptions options) {
        assertThat(isRunning()).as("%s runs already", name).isFalse();
        facts.clear();
        inJvm = network.local().add(options);
        inJvm().node().listen(fact -> {
            if (fact.level() != Fact.Level.DEBUG) {
                facts.add(fact.line());
            }
        });
        return this;
    }

    public PeerOptions options() {
        return PeerOptions.in(directory());
    }

    private static <T> T mixin(CommandLine command, Class<T> type) {
        return command.getMixins().values().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /** Runs the whole command {@link InJvm}, with its checks and stored options. {@link #kill} ends it in order. */
    public TestPeer serve(String options, Object... values) throws Exception {
        process = InJvm.start(network.directory(), commandLine(options, values));
        process().ready();
        return this;
    }

    /** Starts it as a process, and waits until it is ready. */
    public TestPeer spawn(String options, Object... values) throws Exception {
        launch(List.of(), options, values).ready();
        return this;
    }

    TestPeer spawn() throws Exception {
        return spawn("");
    }

    /** The same with the network spec and the tracker, which a new data directory needs. */
    public TestPeer spawnAsNew(String options) throws Exception {
        return spawn(network.entrance() + " " + options);
    }

    public TestPeer spawnAsNew() throws Exception {
        return spawnAsNew("");
    }

    /**
     * Starts it as a process, and does not wait.
     *
     * @param prefix the words before the command, such as those of a {@link ShiftedClock}
     */
    Kindling launch(List<String> prefix, String options, Object... values) throws IOException {
        List<String> before = new ArrayList<>(through);
        before.addAll(prefix);
        process = Kindling.start(before, network.directory(), commandLine(options, values));
        return process();
    }

    private String[] commandLine(String options, Object... values) {
        assertThat(isRunning()).as("%s runs already", name).isFalse();
        List<String> line = new ArrayList<>(List.of("peer", "--data", name, "--json"));
        line.addAll(words(options, values));
        return line.toArray(String[]::new);
    }

    private List<String> words(String options, Object... values) {
        return network.words(
                options
                        + always
                        + wallet().map(file -> " --validator ~/" + file).orElse(""),
                values);
    }

    /** Stops a peer in this JVM in order. */
    public void stop() {
        Objects.requireNonNull(inJvm, name + " does not run in this JVM").stop();
        inJvm = null;
    }

    /** Without any cleanup; a process gets SIGKILL. Does nothing if it does not run. */
    public void kill() {
        Optional.ofNullable(process).ifPresent(Kindling::kill);
        Optional.ofNullable(inJvm).ifPresent(LocalPeer::kill);
        process = null;
        inJvm = null;
    }

    /** @param signal such as {@code STOP}, with which its links stay open, or {@code CONT} */
    void signal(String signal) throws IOException, InterruptedException {
        network.shell("kill -" + signal + " " + process().pid());
    }

    boolean isRunning() {
        return isProcess() || inJvm != null;
    }

    boolean isProcess() {
        return process != null;
    }

    /** Its log since its last start; after {@link #start}, only the facts. */
    public String story() throws IOException {
        return isProcess() ? process().story() : String.join("\n", facts);
    }

    Kindling process() {
        return Objects.requireNonNull(process, name + " is no process");
    }

    RunningPeer inJvm() {
        return Objects.requireNonNull(inJvm, name + " does not run in this JVM")
                .inJvm()
                .orElseThrow();
    }

    /** Lets a peer in this JVM serve wallets at a free port. */
    WalletUrl serveWallets() {
        inJvm().serveWallets(network.local().facilities(), PublicOptions.plain("127.0.0.1", 0));
        return inJvm().walletUrl().orElseThrow();
    }

    // ------------------------------------------------------------------ disk

    void loseDisk() throws IOException, InterruptedException {
        network.shell("rm -rf " + name);
    }

    /** Copies the data directory as another program would, also while the peer runs. */
    public void copyDisk() throws IOException, InterruptedException {
        // cp fails if the peer renames a file meanwhile.
        network.shell(
                "for attempt in 1 2 3 4 5; do rm -rf %1$s.copy && cp -a %1$s %1$s.copy && exit; done".formatted(name));
    }

    /** Replaces the data directory by its last {@link #copyDisk}. */
    public void restoreDisk() throws IOException, InterruptedException {
        network.shell("rm -rf %1$s && cp -a %1$s.copy %1$s".formatted(name));
    }

    // ------------------------------------------------------------------ commands and API

    /** Runs a command with this peer as {@code --data}. */
    public CommandOutput run(String line, Object... values) {
        return network.run(line + " --data '~/" + name + "'", values);
    }

    /** The same with the founder's key as {@code --admin-key}. */
    public CommandOutput admin(String line, Object... values) {
        return run(line + " --admin-key ~/" + network.spec().name() + "/founder.wallet", values);
    }

    public String apiUrl() {
        return inJvm().apiUrl();
    }

    public ApiClient api() throws IOException {
        return Kindling.api(directory());
    }

    /** Asks again while the peer is too busy to answer. */
    public JsonNode read(String path) throws IOException {
        Kindling own = process;
        if (own != null && !own.isAlive()) {
            throw new AssertionError(name + " has ended; it said: " + own.story());
        }
        AtomicReference<JsonNode> answer = new AtomicReference<>(MissingNode.getInstance());
        Patience.until(name + " answers " + path, () -> {
            try {
                answer.set(api().read(path));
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

    public JsonNode status() throws IOException {
        return read("/v1/status");
    }

    public JsonNode finality() throws IOException {
        return read("/v1/finality");
    }

    public long height() throws IOException {
        return read("/v1/head").path("height").asLong();
    }

    public long finalHeight() throws IOException {
        return finality().at("/final/height").asLong();
    }

    /** The id of its block at this height. */
    String block(long height) throws IOException {
        return read("/v1/blocks/" + height).path("id").asText();
    }

    public String capsule() throws IOException {
        return read("/v1/capsule").path("capsule").asText();
    }

    /** Waits until {@code /v1/status} meets the condition. */
    public void await(String what, Predicate<JsonNode> isReached) throws IOException {
        Patience.until(name + ": " + what, () -> isReached.test(status()));
    }

    /** Waits until it reports that nothing becomes final. */
    public void awaitStall() throws IOException {
        Patience.until(
                name + " says that finality has stalled",
                () -> finality().path("state").asText().equals("stalled"));
    }

    /** Waits until a block that does not exist yet is final here. */
    public void awaitNewFinalBlock() throws IOException {
        long height = height();
        try {
            Patience.until("a block above " + height + " is final at " + name, () -> finalHeight() > height);
        } catch (AssertionError late) {
            throw new AssertionError(late.getMessage() + "\nstatus: " + status() + "\nlog: " + story(), late);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
