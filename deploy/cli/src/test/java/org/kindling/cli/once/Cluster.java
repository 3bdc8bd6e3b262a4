package org.kindling.cli.once;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/**
 * A community network of three peers: the validator, a second peer, and a third that returns from
 * backups. Its member {@code bank} funds the payers.
 */
final class Cluster implements AutoCloseable {
    private final TestNetwork network;
    private final boolean hasProcesses;
    private final List<Member> members;
    private final Map<String, List<Judge.Entry>> ledger = new HashMap<>();
    private long readHeight;
    private volatile boolean isLastRound;
    private KindlingClient client;
    private Wallet bank;
    private WalletLink link;

    /** A peer. */
    final class Member {
        private final TestPeer peer;
        private final int port = FreePort.take();

        private final int publicPort = FreePort.take();
        private String options = "";
        private int restores;
        private volatile String apiUrl = "";
        private volatile Judge.Disk disk;

        private Member(String name) {
            peer = network.peer(name);
            disk = new Judge.Disk(name, /* isLost= */ false);
        }

        /** Fails while it is down, when another program may have its port. */
        String url(boolean isPublic) throws ConnectException {
            String api = apiUrl;
            if (api.isEmpty()) {
                throw new ConnectException(peer + " is down");
            }
            return isPublic ? "http://127.0.0.1:" + publicPort : api;
        }

        String token() throws IOException {
            return Files.readString(peer.directory().resolve("api.token")).strip();
        }

        Judge.Disk disk() {
            return disk;
        }

        private void start() throws Exception {
            String all = options + " --public-listen 127.0.0.1:" + publicPort
                    + " --public-proxy 127.0.0.1 --public-url http://127.0.0.1:" + publicPort;
            String door = " --no-punch --listen 127.0.0.1:" + port;
            if (hasProcesses && isLastRound) {
                peer.serve(all + door);
            } else if (hasProcesses) {
                peer.spawn(all + door);
            } else {
                peer.start(all);
            }
            apiUrl = Files.readString(peer.directory().resolve("api.url"))
                    .strip()
                    .replaceAll("/$", "");
        }

        private void kill() {
            apiUrl = "";
            peer.kill();
        }

        private Path backUp() {
            disk = new Judge.Disk(disk.name(), /* isLost= */ true);
            Path copy = directory().resolve("backup");
            peer.run("backup %s", copy).ok();
            return copy;
        }

        private void restore(Path copy) throws Exception {
            kill();
            Files.copy(
                    peer.directory().resolve("api.token"),
                    copy.resolve("api.token"),
                    StandardCopyOption.REPLACE_EXISTING);
            try (Stream<Path> files = Files.walk(peer.directory())) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            Files.move(copy, peer.directory());
            disk = new Judge.Disk(peer + "-" + ++restores, /* isLost= */ false);
            start();
        }
    }

    Cluster(Path directory, boolean hasProcesses) {
        this.network =
                TestNetwork.found(directory, "club", "--profile community --slot 500ms --reward 0 --vote-reward 0");
        this.hasProcesses = hasProcesses;
        this.members = Stream.of("me", "second", "third").map(Member::new).toList();
    }

    void start() throws Exception {
        for (Member member : members) {
            member.options = member.equals(members.get(0))
                    ? network.asFounder()
                    : "--join " + network.me().capsule();
            member.start();
        }
        client = KindlingClient.connect(network.me().directory()).withRetryTimeout(Duration.ofMinutes(2));
        bank = admit(directory().resolve("bank.wallet"));
        Wallet founder = Wallet.open(treasury());
        client.awaitFinal(client.pay(founder, client.address(bank), client.balance(founder) / 2)
                .id());
        link = WalletLink.parse(network.me().run("wallet link").text());
    }

    Path directory() {
        return network.directory();
    }

    boolean hasProcesses() {
        return hasProcesses;
    }

    List<Member> members() {
        return members;
    }

    /** Of the validator, without a gateway. */
    KindlingClient client() {
        return client;
    }

    Path treasury() {
        return Path.of(network.founder());
    }

    String bank() {
        return client.address(bank);
    }

    String link(List<String> urls) {
        return new WalletLink(
                        link.fingerprint(),
                        urls.stream().map(WalletUrl::new).toList(),
                        link.slot(),
                        link.electorate(),
                        Optional.empty())
                .text();
    }

    /** Creates a wallet, which is a member from one of the next blocks on. */
    Wallet admit(Path file) {
        Wallet wallet = Wallet.create(file);
        network.me().admin("member promote %s --role member", file).ok();
        return wallet;
    }

    void fund(String address, long units, String reference) throws IOException {
        client.pay(bank, address, units, reference);
    }

    /** Waits until all peers have the payments of the bank in a final block. */
    void awaitFunds() throws IOException {
        awaitIdle(bank());
        awaitFinality();
    }

    /** A killed peer returns in this JVM from now on, which is cheaper once no further kill is due. */
    void beginLastRound() {
        isLastRound = true;
    }

    /** Kills each peer once, and brings the third back from a backup. The step lets payments go on in between. */
    void disturb(Random random, Runnable step) throws Exception {
        Member third = members.get(2);
        step.run();
        Path backup = third.backUp();
        List<Member> victims = new ArrayList<>(members.subList(0, 2));
        Collections.shuffle(victims, random);
        Member downAtRestore = members.get(random.nextInt(4) == 0 ? 1 : 0);
        for (Member victim : victims) {
            step.run();
            victim.kill();
            pause(random.nextInt(500, 3_000));
            if (victim.equals(downAtRestore)) {
                third.restore(backup);
            }
            victim.start();
        }
    }

    long finalHeight() throws IOException {
        return network.me().finalHeight();
    }

    /** Waits until a block that does not exist yet is final at all peers. */
    void awaitFinality() throws IOException {
        long height = network.me().height();
        for (Member member : members) {
            poll(member.peer + " has a final block above " + height, () -> member.peer.finalHeight() > height);
        }
    }

    /** Waits until no peer has a transaction of the account that is next in line, and returns the account. */
    AccountAnswer awaitIdle(String address) throws IOException {
        List<AccountAnswer> views = new ArrayList<>();
        poll("no transaction of " + address + " waits", () -> {
            views.clear();
            for (Member member : members) {
                views.add(PeerClient.of(member.apiUrl).account(address));
            }
            long nonce = views.get(0).nonce();
            return views.stream().allMatch(view -> view.nonce() == nonce && view.nextNonce() == nonce);
        });
        return views.get(0);
    }

    /** The final transactions of a sender, read from the blocks, so that no index or stream is trusted. */
    synchronized List<Judge.Entry> ledgerOf(String address) throws IOException {
        for (long last = network.me().finalHeight(); readHeight < last; readHeight++) {
            for (JsonNode each :
                    network.me().read("/v1/blocks/" + (readHeight + 1)).path("transactions")) {
                ledger.computeIfAbsent(each.path("sender").asText(), first -> new ArrayList<>())
                        .add(new Judge.Entry(
                                each.path("id").asText(),
                                each.path("nonce").asLong(),
                                each.findPath("reference").asText()));
            }
        }
        return List.copyOf(ledger.getOrDefault(address, List.of()));
    }

    /** Waits for a condition, also while a peer is busy or down; seldom enough for many threads. */
    static void poll(String what, Patience.Condition<IOException> condition) throws IOException {
        Patience.within(Duration.ofMinutes(5)).until(what, () -> {
            try {
                if (condition.holds()) {
                    return true;
                }
            } catch (IOException notYet) {
                // The deadline reports it.
            }
            pause(200);
            return false;
        });
    }

    /** The length of a fault, or of the wait before a repetition; no verdict depends on it. */
    static void pause(long millis) throws InterruptedIOException {
        Wait.pause(Duration.ofMillis(millis));
    }

    @Override
    public void close() {
        network.close();
    }
}
