package org.kindling.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** A tracker and mining peers, each in its own process. One account owns all units at the start. */
public final class MinerCluster implements AutoCloseable {
    private static final KeyPair RICH = DevKeys.key("hamlet", 0);
    private static final KeyPair POOR = DevKeys.key("hamlet", 1);

    private final Path directory;
    private final NetworkSpec network = MinedNetwork.spec(new MinedNetwork.Plan(
            "hamlet",
            "kd",
            System.currentTimeMillis(),
            1_000,
            60_000,
            1_000,
            50,
            DevKeys.allocations("hamlet", 1, 1_000_000_000L)));
    private final List<Kindling> running = new ArrayList<>();
    private String tracker = "";

    public MinerCluster(Path directory) {
        this.directory = directory;
        NetworkFiles.write(directory.resolve("net"), network);
    }

    /** Starts the tracker, which is used by the peers started afterwards. */
    Kindling beginTracker() throws Exception {
        Kindling process = begin("tracker", "--listen", "127.0.0.1:0", "--json");
        tracker = process.ready().path("tracker").asText();
        return process;
    }

    private Kindling begin(String... line) throws IOException {
        Kindling process = Kindling.start(directory, line);
        running.add(process);
        return process;
    }

    /** URL of the tracker. */
    String tracker() {
        return tracker;
    }

    NetworkId network() {
        return network.id();
    }

    /** Info-hash of the network for BitTorrent clients. */
    InfoHash swarm() {
        return InfoHash.of(network.id());
    }

    /** Starts a peer and waits until it is ready. */
    Kindling peer(String name) throws Exception {
        return peer(name, "127.0.0.1:0");
    }

    /** Starts a peer that has only the capsule of another peer, and waits until it is ready. */
    public Kindling guest(String name, String host) throws Exception {
        return invited(name, api(host).read("/v1/capsule").path("capsule").asText());
    }

    /** Starts a peer that has only this capsule, and waits until it is ready. */
    Kindling invited(String name, String capsule) throws Exception {
        Kindling peer = begin("peer", "--join", capsule, "--data", name, "--json");
        peer.ready();
        return peer;
    }

    /** Starts a peer with these options only, and waits until it is ready. */
    public Kindling peerWith(String name, String... options) throws Exception {
        List<String> line = new ArrayList<>(List.of("peer", "--network", "net", "--data", name, "--json"));
        line.addAll(List.of(options));
        Kindling peer = begin(line.toArray(String[]::new));
        peer.ready();
        return peer;
    }

    /** @param api address of the API */
    Kindling peer(String name, String api) throws Exception {
        Kindling peer = begin(
                "peer",
                "--network",
                "net",
                "--tracker",
                tracker,
                "--data",
                name,
                "--api-listen",
                api,
                "--mine",
                "--json");
        peer.ready();
        return peer;
    }

    /** API client of a running peer. */
    public ApiClient api(String name) throws IOException {
        return Kindling.api(directory.resolve(name));
    }

    /** Short node id, as the status page shows it. */
    String shortNode(String name) throws IOException {
        return api(name).read("/v1/status").path("node").asText().substring(0, 8);
    }

    /** The token that authorises changes to a peer. */
    String token(String name) throws IOException {
        return Files.readString(directory.resolve(name).resolve("api.token")).strip();
    }

    /** Where a peer listens for other peers. */
    String address(String name) throws IOException {
        return "127.0.0.1:"
                + Files.readString(directory.resolve(name).resolve("listen.port"))
                        .strip();
    }

    long height(String name) throws IOException {
        return api(name).read("/v1/head").path("height").asLong();
    }

    /** Next nonce of the account that owns all units. */
    long nextNonce(String name) throws IOException {
        return api(name)
                .read("/v1/accounts/" + Address.of(RICH.publicKey()).text(network.addressPrefix()))
                .path("nextNonce")
                .asLong();
    }

    Transaction payment(long nonce, long units) {
        return transaction(nonce, 7, Payload.Transfer.to(Address.of(POOR.publicKey()), Amount.of(units)));
    }

    Transaction transaction(long nonce, long fee, Payload payload) {
        return new TransactionBody(
                        network.id(),
                        network.branch(),
                        RICH.publicKey(),
                        nonce,
                        Amount.of(fee),
                        Height.of(100_000),
                        payload)
                .sign(RICH);
    }

    @Override
    public void close() {
        Collections.reverse(running);
        running.forEach(Kindling::close);
    }
}
