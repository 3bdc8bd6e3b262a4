package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.NodeKeyFile;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalTracker;
import org.kindling.localnet.process.Await;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.tracker.Patience;

/**
 * A {@link LocalNetwork} for the tests of commands; {@link Networks} has the usual ones. The keys of the network and
 * the data directories of its peers lie side by side in one directory.
 *
 * <p>A command line is split at spaces, except within single quotes. {@code ~/} is that directory, and each {@code %s}
 * takes the next value, which is never split.
 */
public final class TestNetwork implements AutoCloseable {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
    private static final Pattern PLACEHOLDER = Pattern.compile("~/|%s");

    private final Path directory;
    private final AtomicLong skippedMillis = new AtomicLong();
    private final Facilities facilities;
    private final LocalNetwork local;
    private final Map<String, TestPeer> peers = new LinkedHashMap<>();
    private Optional<NetworkNamespaces> namespaces = Optional.empty();
    private Optional<Kindling> trackerProcess = Optional.empty();
    private String tracker = "";
    private volatile int serviceSpeed = 1;

    private TestNetwork(Path directory, String name, String options) {
        this.directory = directory;
        // First, because the first start of a validator must follow the founding closely.
        facilities = Facilities.open()
                .withTime(() -> Instant.now().plusMillis(skippedMillis.get()), delay -> delay / serviceSpeed);
        run("network create %s --out ~/%s " + options, name, name).ok();
        local = LocalNetwork.builder(directory.resolve(name))
                .facilities(facilities)
                .build();
    }

    /** Runs {@code network create NAME --out NAME} with these options. Nothing runs yet. */
    public static TestNetwork found(Path directory, String name, String options) {
        return new TestNetwork(directory, name, options);
    }

    LocalNetwork local() {
        return local;
    }

    public NetworkSpec spec() {
        return local.spec();
    }

    /** Moves the clock of all peers from {@link TestPeer#start} ahead. They notice it at their next timer. */
    public void skip(Duration time) {
        skippedMillis.addAndGet(time.toMillis());
    }

    /** Shortens the pauses of services, such as the pace of letters. */
    public void speedUpServices(int times) {
        serviceSpeed = times;
    }

    // ------------------------------------------------------------------ files and commands

    public Path directory() {
        return directory;
    }

    public String path(String file) {
        return directory.resolve(file).toString();
    }

    /** The wallet of the first administrator, which owns the units. */
    public String founder() {
        return path(spec().name() + "/founder.wallet");
    }

    /** The wallet of one of the first validators, counted from 1. */
    public String validator(int number) {
        return spec().name() + "/validator-" + number + ".wallet";
    }

    public KeyPair keyPair(String wallet) {
        return WalletFile.read(directory.resolve(wallet));
    }

    /** The public key of a wallet or of a data directory. */
    public String key(String file) {
        Path path = directory.resolve(file);
        return file.endsWith(".wallet")
                ? WalletFile.publicKey(path).hex()
                : NodeKeyFile.in(path).publicKey().orElseThrow().hex();
    }

    /** Runs a command in this JVM. */
    public CommandOutput run(String line, Object... values) {
        return CommandOutput.by(words(line, values).toArray(String[]::new));
    }

    /** Runs the commands of a {@link Transcript}, and checks what they print. */
    public void play(String transcript, Object... values) {
        Transcript.play(this, transcript, values);
    }

    List<String> words(String line, Object... values) {
        Iterator<Object> next = Arrays.asList(values).iterator();
        List<String> words = WORD.matcher(line)
                .results()
                .map(word -> PLACEHOLDER
                        .matcher(word.group(1) == null ? word.group() : word.group(1))
                        .replaceAll(found -> Matcher.quoteReplacement(
                                found.group().equals("~/") ? directory + "/" : String.valueOf(next.next()))))
                .toList();
        assertThat(next).as("unused values of '%s'", line).isExhausted();
        return words;
    }

    /** Runs a line of bash in the directory. */
    void shell(String line) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("bash", "-c", line)
                .directory(directory.toFile())
                .inheritIO()
                .start();
        assertThat(process.waitFor()).as(line).isZero();
    }

    // ------------------------------------------------------------------ tracker

    /** Starts a tracker in this JVM. */
    void startTracker() {
        LocalTracker own = local.tracker().orElseThrow();
        own.start();
        tracker = own.url();
    }

    /** Starts a tracker as a process. */
    Kindling spawnTracker() throws Exception {
        String host = namespaces.map(all -> all.address(0) + ":7070").orElse("127.0.0.1:0");
        List<String> through = namespaces.map(all -> all.on(0)).orElse(List.of());
        Kindling process = Kindling.start(through, directory, "tracker", "--listen", host, "--json");
        trackerProcess = Optional.of(process);
        tracker = process.ready().path("tracker").asText();
        return process;
    }

    void killTracker() {
        trackerProcess.ifPresent(Kindling::kill);
        local.tracker().ifPresent(LocalTracker::kill);
    }

    /** Its URL. */
    String tracker() {
        return tracker;
    }

    /** The options with which a new peer finds the network: the spec, and the tracker if there is one. */
    String entrance() {
        return "--network ~/" + spec().name() + (tracker.isEmpty() ? "" : " --tracker " + tracker);
    }

    // ------------------------------------------------------------------ peers

    /** The peer with this data directory, whether it runs or not. */
    public synchronized TestPeer peer(String name) {
        return peers.computeIfAbsent(name, absent -> new TestPeer(this, name));
    }

    /** The peer {@code peer-N}. It votes with the wallet {@link #validator} of its number, if there is one. */
    synchronized TestPeer peer(int number) {
        return peers.computeIfAbsent("peer-" + number, name -> {
            TestPeer peer = new TestPeer(this, name).holding(validator(number));
            namespaces.ifPresent(all -> peer.placeOn(all, Math.min(number, all.count()) - 1));
            return peer;
        });
    }

    /** Each numbered peer gets a namespace, the tracker is in the first, and higher numbers share the last. */
    void spreadOver(NetworkNamespaces all) {
        namespaces = Optional.of(all);
    }

    /** The founder's peer. */
    public TestPeer me() {
        return peer("me");
    }

    /** Starts {@link #me} in this JVM with the first validator's key, and waits until it is a member. */
    TestPeer startFounder() throws IOException {
        me().start(asFounder());
        if (spec().membership().isOn()) {
            awaitRole("me", "member");
        }
        return me();
    }

    /** The options of the founder's peer. */
    public String asFounder() {
        return entrance() + " --validator ~/" + validator(1);
    }

    /** Invites a member, whose invitation is then in {@code NAME.invitation}, and starts its peer in this JVM. */
    public TestPeer join(String name) throws IOException {
        return join(name, "member");
    }

    public TestPeer join(String name, String role) throws IOException {
        return join(name, role, peer(name).options());
    }

    /** The same for a member whose peer has this wallet to vote with. */
    public TestPeer joinWithWallet(String name, String wallet) throws IOException {
        return join(name, "member", peer(name).options().validating(keyPair(wallet)));
    }

    private TestPeer join(String name, String role, PeerOptions options) throws IOException {
        String file = path(name + ".invitation");
        me().admin("invite create --role %s --name %s --save %s", role, name, file)
                .ok();
        TestPeer peer = peer(name).start(options.invitedBy(CapsuleArgument.read(file)));
        peer.await(
                "it has joined",
                status -> status.at("/membership/role").asText().equals(role));
        awaitRole(name, role);
        return peer;
    }

    /** Waits until {@link #me} lists this data directory or wallet with this role. */
    public void awaitRole(String file, String role) throws IOException {
        String key = key(file);
        Patience.until(
                file + " has the role " + role,
                () -> me().read("/v1/members").path("members").findParents("key").stream()
                        .anyMatch(member -> member.path("key").asText().equals(key)
                                && member.path("role").asText().equals(role)));
    }

    /** Waits until {@link #me} has this contact to the peer of a data directory or wallet. */
    public void awaitContact(String file, String contact) throws IOException {
        Patience.until(
                file + " is " + contact,
                () -> me().read("/v1/members/" + key(file))
                        .path("contact")
                        .asText()
                        .equals(contact));
    }

    synchronized List<TestPeer> peers() {
        return List.copyOf(peers.values());
    }

    List<TestPeer> running() {
        return peers().stream().filter(TestPeer::isRunning).toList();
    }

    /** Waits until all running peers have a new final block, and expects that they have the same one. */
    void agreeOnNewFinalBlock() throws IOException {
        long height = Long.MAX_VALUE;
        for (TestPeer peer : running()) {
            peer.awaitNewFinalBlock();
            height = Math.min(height, peer.finalHeight());
        }
        List<String> blocks = new ArrayList<>();
        for (TestPeer peer : running()) {
            blocks.add(peer.block(height));
        }
        assertThat(blocks).as("final blocks at height %s", height).containsOnly(blocks.get(0));
    }

    /** The logs of all running peers. */
    String story() throws IOException {
        StringBuilder story = new StringBuilder();
        for (TestPeer peer : running()) {
            story.append(peer.story());
        }
        return story.toString();
    }

    @Override
    public void close() {
        running().stream().filter(TestPeer::isProcess).forEach(TestPeer::kill);
        trackerProcess.ifPresent(Kindling::kill);
        try {
            local.close();
        } finally {
            Await.result(facilities.close(), "the workers did not stop");
        }
    }
}
