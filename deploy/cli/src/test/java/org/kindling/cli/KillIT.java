package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.tracker.Patience;

/**
 * Kills a mining peer (SIGKILL) at random moments while transactions are submitted, and restarts it on the same data
 * directory.
 *
 * <p>Every acknowledged transaction must be known after the restart, waiting or in a block. Every block that the API
 * reported to contain a transaction must be on the chain again, because the API reads such blocks from the log. In some
 * rounds the index is deleted or damaged, which may cost a rebuild but no data.
 *
 * <p>{@code -Dkindling.kills} sets the number of rounds of the long test, 100 by default.
 */
@Tag("processes")
final class KillIT {
    private static final int UNAVAILABLE = 503;
    private static final int PAYERS = 4;
    private static final int ACKNOWLEDGED_MAX = 40;
    private static final int KILLS = Integer.getInteger("kindling.kills", 100);
    /** So many of the latest transactions and blocks are checked after each kill, and all after the last one. */
    private static final int LATEST = 100;

    @TempDir
    private Path directory;

    private final KeyPair[] payers = new KeyPair[PAYERS];
    private final long[] nonces = new long[PAYERS];
    private final Set<String> acknowledged = new LinkedHashSet<>();
    private final Set<String> logged = new LinkedHashSet<>();

    @Test
    void noAcknowledgedTransactionOrLoggedBlockIsLost() throws Exception {
        killRepeatedly(6, 1);
    }

    @Test
    @Tag("long")
    void noAcknowledgedTransactionOrLoggedBlockIsLostInManyRounds() throws Exception {
        killRepeatedly(KILLS, 2);
    }

    private void killRepeatedly(int rounds, long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        NetworkSpec network = found();
        for (int round = 0; round < rounds; round++) {
            try (Kindling peer = start()) {
                ApiClient api = Kindling.api(directory.resolve("me"));
                assertNothingIsLost(api, peer, round, LATEST);
                payUntilKilled(api, network, peer, 1 + random.nextInt(ACKNOWLEDGED_MAX));
            }
            damage(round, random);
        }
        try (Kindling peer = start()) {
            assertNothingIsLost(Kindling.api(directory.resolve("me")), peer, rounds, Integer.MAX_VALUE);
        }
        assertThat(logged).as("blocks that held transactions").hasSizeGreaterThan(rounds / 3);
        assertThat(acknowledged).hasSizeGreaterThan(rounds);
    }

    private Kindling start() throws Exception {
        Kindling peer = Kindling.start(directory, "peer", "--network", "net", "--data", "me", "--mine", "--json");
        peer.ready();
        return peer;
    }

    private NetworkSpec found() {
        for (int i = 0; i < PAYERS; i++) {
            payers[i] = DevKeys.key("net", i);
        }
        NetworkSpec network = MinedNetwork.spec(new MinedNetwork.Plan(
                "net",
                "kd",
                System.currentTimeMillis(),
                300,
                6_000,
                1_000,
                50,
                DevKeys.allocations("net", PAYERS, 1_000_000_000L)));
        NetworkFiles.write(directory.resolve("net"), network);
        return network;
    }

    private static List<String> latest(Set<String> ids, int most) {
        return ids.stream().skip(Math.max(0, ids.size() - most)).toList();
    }

    private void assertNothingIsLost(ApiClient api, Kindling peer, int round, int most) throws Exception {
        for (String id : latest(logged, most)) {
            Optional<JsonNode> block = api.find("/v1/blocks/" + id);
            assertThat(block)
                    .as("block %s in round %s; the peer said: %s", id, round, peer.story())
                    .isPresent();
            assertThat(block.get().path("onBestChain").asBoolean())
                    .as("block %s in round %s", id, round)
                    .isTrue();
        }
        for (String id : latest(acknowledged, most)) {
            Patience.until(
                    "transaction " + id + " is known again in round " + round, () -> isKnown(api, "/v1/txs/" + id));
        }
        System.out.println("round " + round + ", " + acknowledged.size() + " payments");
    }

    /** False also while the index is rebuilt. */
    private boolean isKnown(ApiClient api, String path) throws IOException {
        try {
            return api.find(path).map(this::learn).orElse(false);
        } catch (ApiException refusal) {
            if (refusal.status() == UNAVAILABLE) {
                return false;
            }
            throw refusal;
        }
    }

    /** The index finds a transaction in a block by reading the block from the log, so a reported block was logged. */
    private boolean learn(JsonNode transaction) {
        if (transaction.has("block")) {
            logged.add(transaction.path("block").asText());
        }
        return true;
    }

    /** Submits payments without a break, and kills the peer after the given number of acknowledgements. */
    private void payUntilKilled(ApiClient api, NetworkSpec network, Kindling peer, int count) throws Exception {
        ConcurrentLinkedQueue<String> acknowledged = new ConcurrentLinkedQueue<>();
        Thread payer = new Thread(() -> pay(api, network, acknowledged), "people");
        payer.start();
        Patience.until(count + " payments are acknowledged", () -> acknowledged.size() >= count || !payer.isAlive());
        peer.kill();
        payer.join();
        assertThat(acknowledged).as("the peer said: %s", peer.story()).hasSizeGreaterThanOrEqualTo(count);
        this.acknowledged.addAll(acknowledged);
    }

    private void pay(ApiClient api, NetworkSpec network, ConcurrentLinkedQueue<String> acknowledged) {
        try {
            for (int payer = 0; true; payer = (payer + 1) % PAYERS) {
                Address address = Address.of(payers[payer].publicKey());
                nonces[payer] = api.read("/v1/accounts/" + address.text(network.addressPrefix()))
                        .path("nextNonce")
                        .asLong();
                Transaction transaction = payment(network, payer);
                if (api.submit(transaction).path("level").asText().equals("logged")) {
                    acknowledged.add(transaction.id().hex());
                }
            }
        } catch (IOException peerKilled) {
            assertThat(peerKilled).isNotInstanceOf(ApiException.class);
        }
    }

    private Transaction payment(NetworkSpec network, int payer) {
        Address to = Address.of(payers[(payer + 1) % PAYERS].publicKey());
        return new TransactionBody(
                        network.id(),
                        network.branch(),
                        payers[payer].publicKey(),
                        nonces[payer],
                        Amount.of(1),
                        Height.of(100_000),
                        Payload.Transfer.to(to, Amount.of(1)))
                .sign(payers[payer]);
    }

    /** Deletes the index in every third round, and overwrites it with random bytes in every third. */
    private void damage(int round, SplittableRandom random) throws IOException {
        Path index = directory.resolve("me").resolve("index");
        assertThat(index).isDirectory();
        if (round % 3 == 1) {
            assertThat(new ProcessBuilder("rm", "-r", index.toString())
                            .start()
                            .onExit()
                            .join()
                            .exitValue())
                    .isZero();
        } else if (round % 3 == 2) {
            for (Path file : files(index)) {
                byte[] noise = new byte[(int) Math.min(Files.size(file), 64 * 1024)];
                random.nextBytes(noise);
                Files.write(file, noise);
            }
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(Files::isRegularFile).toList();
        }
    }
}
