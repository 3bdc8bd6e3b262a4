package org.kindling.bench.network;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import org.kindling.api.json.Json;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.Rounding;
import org.kindling.bench.ServerUse;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.StartFailed;
import org.kindling.protocol.internal.Wait;

/**
 * Writes as many values to etcd as payments are sent to Kindling's peer, each of the size of a payment and under a key
 * of its own. It is one member on loopback, which syncs each write before its answer and checks no signature. The
 * requests go to its JSON gateway.
 */
public final class EtcdBench {
    private static final int PAYMENT_BYTES = 173;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration START_MAX = Duration.ofSeconds(20);

    private final String program;
    private final RequestLoad load;
    private final Path directory;
    private final Consumer<String> progress;

    /**
     * @param program path or name of etcd
     * @param directory directory for its data; not deleted
     */
    public EtcdBench(String program, RequestLoad load, Path directory, Consumer<String> progress) {
        this.program = program;
        this.load = load;
        this.directory = directory;
        this.progress = progress;
    }

    /** Both are in Base64. */
    private record Put(String key, String value) {}

    private record Operation(Put requestPut) {}

    /** The figures. */
    public record Result(
            double cpuMillisPerTransaction, @JsonInline RequestLoad.Result requests) {}

    public Result run() {
        try {
            List<String> urls = freeUrls();
            Process etcd = start(urls.get(0), urls.get(1));
            try {
                awaitAnswer(etcd, URI.create(urls.get(0) + "/v3/kv/put"));
                return measure(etcd, urls.get(0));
            } finally {
                etcd.destroyForcibly().onExit().join();
            }
        } catch (IOException e) {
            throw notStarted(String.valueOf(e.getMessage()));
        }
    }

    private Result measure(Process etcd, String url) {
        boolean isSingle = load.batch() == 1;
        List<List<String>> writes = load.turns().stream()
                .map(own -> own.stream()
                        .map(turn -> put(turn.account() + "/" + turn.nonce()))
                        .map(put -> Json.write(isSingle ? put : new Operation(put)))
                        .toList())
                .toList();
        RequestLoad.Server server = new RequestLoad.Server(
                URI.create(url + (isSingle ? "/v3/kv/put" : "/v3/kv/txn")),
                "",
                EtcdBench::isRefusal,
                array -> "{\"success\":" + array + "}");
        progress.accept("writing " + load.transactions() + " values to etcd");
        ServerUse use = new ServerUse(etcd.toHandle());
        Duration before = use.cpu();
        RequestLoad.Result requests = load.send(server, writes);
        double cpuMillis = use.cpu().minus(before).toMillis();
        return new Result(Rounding.thousandths(cpuMillis / load.transactions()), requests);
    }

    private static Put put(String key) {
        Base64.Encoder base64 = Base64.getEncoder();
        return new Put(base64.encodeToString(key.getBytes(US_ASCII)), base64.encodeToString(new byte[PAYMENT_BYTES]));
    }

    private static boolean isRefusal(String answer) {
        return !answer.contains("\"revision\"");
    }

    /** One for clients and one for other members. */
    private static List<String> freeUrls() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket clients = new ServerSocket(0, 1, loopback);
                ServerSocket members = new ServerSocket(0, 1, loopback)) {
            return List.of("http://127.0.0.1:" + clients.getLocalPort(), "http://127.0.0.1:" + members.getLocalPort());
        }
    }

    private Process start(String clients, String members) throws IOException {
        ProcessBuilder etcd = new ProcessBuilder(
                program,
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + members,
                "--initial-advertise-peer-urls=" + members,
                "--initial-cluster=default=" + members,
                "--max-txn-ops=" + load.batch());
        // These variables could change its durability, or make it join a cluster.
        etcd.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
        return Leftovers.start(etcd.redirectErrorStream(true).redirectOutput(log().toFile()));
    }

    private void awaitAnswer(Process etcd, URI url) throws IOException {
        Wait wait = Wait.upTo(START_MAX, POLL, POLL);
        while (!takesWrites(url)) {
            if (!etcd.isAlive() || !wait.again()) {
                throw notStarted(new String(Files.readAllBytes(log()), UTF_8)
                        .strip()
                        .lines()
                        .reduce((earlier, later) -> later)
                        .orElse("'" + program + "' does not answer"));
            }
        }
    }

    private static boolean takesWrites(URI url) {
        try {
            return !isRefusal(RequestLoad.post(url, "", Json.write(put("ready"))));
        } catch (IOException notYet) {
            return false;
        }
    }

    private Path log() {
        return directory.resolve("etcd.log");
    }

    private static StartFailed notStarted(String reason) {
        return new StartFailed("etcd cannot be started: " + reason
                + "; install version 3.4 or later (https://etcd.io), or give its path with --etcd");
    }
}
