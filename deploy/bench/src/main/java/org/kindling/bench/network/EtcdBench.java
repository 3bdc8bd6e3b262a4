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
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.kindling.api.json.Json;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.Rounding;
import org.kindling.bench.ServerUse;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.StartFailed;
import org.kindling.protocol.internal.Wait;

/**
 * Writes as many values to etcd as payments are sent to Kindling's peer, each of the size of a payment and under a key
 * of its own. Its members are on loopback, sync each write before its answer and check no signature. The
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
    private int valueBytes = PAYMENT_BYTES;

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
        return run(1, PAYMENT_BYTES);
    }

    /** With values of another size. The CPU time is that of the first member, which gets the requests. */
    public Result run(int members, int bytes) {
        valueBytes = bytes;
        List<Process> started = new ArrayList<>();
        try {
            List<String> urls = freeUrls(2 * members);
            String cluster = IntStream.range(0, members)
                    .mapToObj(i -> "etcd" + i + "=" + urls.get(members + i))
                    .collect(Collectors.joining(","));
            for (int i = 0; i < members; i++) {
                started.add(start("etcd" + i, urls.get(i), urls.get(members + i), cluster));
            }
            awaitAnswer(started.get(0), URI.create(urls.get(0) + "/v3/kv/put"));
            return measure(started.get(0), urls.get(0));
        } catch (IOException e) {
            throw notStarted(String.valueOf(e.getMessage()));
        } finally {
            started.forEach(etcd -> etcd.destroyForcibly().onExit().join());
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

    private Put put(String key) {
        Base64.Encoder base64 = Base64.getEncoder();
        return new Put(base64.encodeToString(key.getBytes(US_ASCII)), base64.encodeToString(new byte[valueBytes]));
    }

    private static boolean isRefusal(String answer) {
        return !answer.contains("\"revision\"");
    }

    /** Each port stays bound until all are chosen. */
    private static List<String> freeUrls(int count) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<String> urls = count == 1 ? new ArrayList<>() : freeUrls(count - 1);
            urls.add("http://127.0.0.1:" + socket.getLocalPort());
            return urls;
        }
    }

    private Process start(String name, String clients, String members, String cluster) throws IOException {
        ProcessBuilder etcd = new ProcessBuilder(
                program,
                "--name=" + name,
                "--data-dir=" + directory.resolve(name),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + members,
                "--initial-advertise-peer-urls=" + members,
                "--initial-cluster=" + cluster,
                "--max-txn-ops=" + load.batch());
        // These variables could change its durability, or make it join a cluster.
        etcd.environment().keySet().removeIf(variable -> variable.startsWith("ETCD_"));
        return Leftovers.start(
                etcd.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile())));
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

    private boolean takesWrites(URI url) {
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
