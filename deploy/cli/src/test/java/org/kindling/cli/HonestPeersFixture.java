package org.kindling.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.peer.shell.api.ApiClient;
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
 * Honest peers without a tracker, each on its own machine and in its own network group, and one machine with all
 * addresses of their attackers. The first peer mines, and the others join with its capsule.
 */
final class HonestPeersFixture implements AutoCloseable {
    private static final int PORT = 7000;
    private static final int API_PORT = 7001;
    private static final int HONEST_BYTE = 60;
    private static final int HOSTILE_BYTE = 120;

    private static final String NAME = "open";
    private static final long BLOCK_MILLIS = 5_000;

    private final Path directory;
    private final NetworkSpec network;
    private final int honest;
    private final List<String> hosts;
    private final NetworkNamespaces namespaces;
    private final Map<Integer, Kindling> running = new LinkedHashMap<>();
    private final Map<Integer, String> nodes = new LinkedHashMap<>();
    private final List<Kindling> attackers = new ArrayList<>();
    private String invitation = "";

    /**
     * @param honest number of honest peers, each in its own network group
     * @param hostile number of attacker addresses, spread over as many network groups
     */
    HonestPeersFixture(Path directory, int honest, int hostile) throws Exception {
        this.directory = directory;
        this.honest = honest;
        List<List<String>> addresses = new ArrayList<>();
        for (int i = 0; i < honest; i++) {
            addresses.add(List.of(HONEST_BYTE + "." + i + ".1.1"));
        }
        this.hosts = new ArrayList<>();
        for (int i = 0; i < hostile; i++) {
            hosts.add(HOSTILE_BYTE + "." + i % honest + ".1." + (1 + i / honest));
        }
        addresses.add(hosts);
        this.network = MinedNetwork.spec(new MinedNetwork.Plan(
                NAME,
                "kd",
                System.currentTimeMillis(),
                BLOCK_MILLIS,
                60_000,
                1_000,
                50,
                DevKeys.allocations(NAME, honest, 1_000_000_000L)));
        NetworkFiles.write(directory.resolve("net"), network);
        this.namespaces = NetworkNamespaces.internet(addresses);
    }

    /** Starts all honest peers. */
    void start() throws Exception {
        for (int peer = 0; peer < honest; peer++) {
            start(peer);
            if (peer == 0) {
                invitation = api(0).read("/v1/capsule").path("capsule").asText();
            }
        }
    }

    /** Starts or restarts an honest peer. */
    void start(int peer) throws Exception {
        List<String> line = new ArrayList<>(List.of(
                "peer",
                "--data",
                "peer-" + peer,
                "--listen",
                namespaces.address(peer) + ":" + PORT,
                "--api-listen",
                namespaces.desk(peer) + ":" + API_PORT,
                "--json"));
        boolean isNew = !nodes.containsKey(peer);
        if (peer == 0 || !isNew) {
            line.addAll(List.of("--network", "net"));
        } else {
            line.addAll(List.of("--join", invitation));
        }
        if (peer == 0) {
            line.add("--mine");
        }
        Kindling process = Kindling.start(namespaces.on(peer), directory, line.toArray(String[]::new));
        running.put(peer, process);
        process.ready();
        nodes.put(peer, api(peer).read("/v1/status").path("node").asText());
    }

    /** Kills an honest peer with SIGKILL. */
    void kill(int peer) {
        running.remove(peer).kill();
    }

    /** Starts all attackers, which keep links to the given peers until they are stopped. */
    Kindling attack(SybilProcess.Plan plan, List<Integer> called) throws Exception {
        List<String> addresses = called.stream().map(namespaces::address).toList();
        Kindling attackerProcess = Kindling.startOther(
                namespaces.on(honest),
                directory,
                SybilProcess.class,
                SybilProcess.line(directory.resolve("net"), PORT, plan, hosts, addresses));
        attackers.add(attackerProcess);
        attackerProcess.ready();
        return attackerProcess;
    }

    ApiClient api(int peer) throws IOException {
        String token = Files.readString(
                        directory.resolve("peer-" + peer).resolve("api.token"), StandardCharsets.US_ASCII)
                .strip();
        return new ApiClient("http://" + namespaces.desk(peer) + ":" + API_PORT, token);
    }

    /** Links of a peer as its API reports them, the oldest first. */
    List<JsonNode> links(int peer) throws IOException {
        List<JsonNode> links = new ArrayList<>();
        api(peer).read("/v1/peers").path("peers").forEach(links::add);
        links.sort(Comparator.comparing(link -> Instant.parse(link.path("since").asText())));
        return links;
    }

    /** Honest peers to which a peer has outbound links, in the order of their creation. */
    List<Integer> honestCalledBy(int peer) throws IOException {
        List<Integer> called = new ArrayList<>();
        for (JsonNode link : links(peer)) {
            String node = link.path("node").asText();
            if (link.path("direction").asText().equals("outbound") && nodes.containsValue(node)) {
                nodes.forEach((number, known) -> {
                    if (known.equals(node)) {
                        called.add(number);
                    }
                });
            }
        }
        return called;
    }

    /** Number of honest peers. */
    int honest() {
        return honest;
    }

    /** A payment from the account of an honest peer to that of the next. */
    Transaction payment(int peer, long nonce) {
        KeyPair from = DevKeys.key(NAME, peer);
        Address to = Address.of(DevKeys.key(NAME, (peer + 1) % honest).publicKey());
        return new TransactionBody(
                        network.id(),
                        network.branch(),
                        from.publicKey(),
                        nonce,
                        Amount.of(7),
                        Height.of(100_000),
                        Payload.Transfer.to(to, Amount.of(1)))
                .sign(from);
    }

    boolean isHonest(JsonNode link) {
        return nodes.containsValue(link.path("node").asText());
    }

    /** Waits until every honest peer has this many links to honest peers. */
    void awaitLinks(int links) throws Exception {
        for (int peer : nodes.keySet()) {
            Patience.until(
                    "peer " + peer + " has " + links + " honest links",
                    () -> links(peer).stream().filter(this::isHonest).count() >= links);
        }
    }

    @Override
    public void close() throws Exception {
        List<Kindling> all = new ArrayList<>(running.values());
        all.addAll(attackers);
        Collections.reverse(all);
        try {
            all.forEach(Kindling::close);
        } finally {
            namespaces.close();
        }
    }
}
