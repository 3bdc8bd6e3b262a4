package org.kindling.bench.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kindling.bench.ServerUse;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;

/**
 * Sends as many payments to anvil, the development node of Foundry, as to Kindling's peers: signed before, between as
 * many accounts, and as many in a request. Anvil checks and executes them in one process.
 */
public final class AnvilBench {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int CONNECTIONS = PaymentLoad.CONNECTIONS;
    private static final long POLL_MILLIS = 20;
    private static final Duration START_MAX = Duration.ofSeconds(20);
    private static final Duration MINED_MAX = Duration.ofMinutes(10);

    private final String program;
    private final int accounts;
    private final int transactions;
    private final Path folder;
    private final Consumer<String> progress;
    private final Stopper stopper = new Stopper();
    private final HttpClient client = HttpClient.newHttpClient();
    private URI url = URI.create("http://127.0.0.1/");

    /**
     * @param program path or name of anvil
     * @param folder working directory of anvil
     */
    public AnvilBench(String program, int accounts, int transactions, Path folder, Consumer<String> progress) {
        this.program = program;
        this.accounts = accounts;
        this.transactions = transactions;
        this.folder = folder;
        this.progress = progress;
    }

    public ObjectNode run() {
        Process anvil = start();
        ExecutorService pool = Executors.newFixedThreadPool(CONNECTIONS);
        try {
            progress.accept("signing " + transactions + " payments for anvil");
            List<List<ArrayNode>> requests = sign();
            progress.accept("sending them");
            Duration cpuBefore = cpu(anvil);
            long startNanos = System.nanoTime();
            List<CompletableFuture<Void>> senders = new ArrayList<>();
            requests.forEach(own -> senders.add(CompletableFuture.runAsync(() -> send(own), pool)));
            senders.forEach(AnvilBench::await);
            awaitMined();
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            double cpuMillis = cpu(anvil).minus(cpuBefore).toMillis();
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("minedPerSecond", Math.round(transactions / seconds))
                    .put("cpuMillisPerTransaction", Math.round(cpuMillis / transactions * 1_000) / 1_000.0);
        } finally {
            pool.shutdownNow();
            stop(anvil);
        }
    }

    private static void await(CompletableFuture<Void> sender) {
        try {
            sender.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof StartFailed reason ? reason : new StartFailed(failed.toString(), failed);
        }
    }

    private static Duration cpu(Process anvil) {
        return Stream.concat(Stream.of(anvil.toHandle()), anvil.descendants())
                .map(process -> new ServerUse(process).cpu())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** The program from npm starts the real one as a process of its own. */
    private static void stop(Process anvil) {
        anvil.descendants().forEach(ProcessHandle::destroy);
        anvil.destroy();
    }

    private Process start() {
        try {
            int port;
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
            }
            url = URI.create("http://127.0.0.1:" + port + "/");
            Process anvil = Leftovers.start(new ProcessBuilder(
                            program,
                            "--port",
                            Integer.toString(port),
                            "--accounts",
                            Integer.toString(accounts),
                            "--block-time",
                            "1",
                            "--disable-block-gas-limit",
                            "--silent")
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("anvil.log").toFile()));
            awaitAnswer(anvil);
            return anvil;
        } catch (IOException e) {
            throw new StartFailed(
                    "anvil cannot be started: " + e.getMessage()
                            + "; install it (npm install -g @foundry-rs/anvil), or give its path with --anvil",
                    e);
        }
    }

    private void awaitAnswer(Process anvil) {
        long end = System.nanoTime() + START_MAX.toNanos();
        while (true) {
            try {
                call("eth_blockNumber");
                return;
            } catch (StartFailed notYet) {
                if (System.nanoTime() > end || !anvil.isAlive()) {
                    stop(anvil);
                    throw new StartFailed("anvil does not answer; its output is in " + folder.resolve("anvil.log"));
                }
                stopper.pause(POLL_MILLIS);
            }
        }
    }

    /** Has all payments signed before the time starts, and groups them into the requests of each connection. */
    private List<List<ArrayNode>> sign() {
        List<String> payers = new ArrayList<>();
        call("eth_accounts").forEach(account -> payers.add(account.asText()));
        String gasPrice = "0x" + Long.toHexString(2 * number(call("eth_gasPrice")));
        List<List<ArrayNode>> requests = new ArrayList<>();
        for (int connection = 0; connection < CONNECTIONS; connection++) {
            List<ArrayNode> own = new ArrayList<>();
            ArrayNode unsigned = JSON.createArrayNode();
            for (int nonce = 0; nonce * accounts < transactions; nonce++) {
                int most = Math.min(accounts, transactions - nonce * accounts);
                for (int account = connection; account < most; account += CONNECTIONS) {
                    unsigned.add(request(
                            "eth_signTransaction",
                            payment(payers.get(account), payers.get((account + 1) % accounts), nonce)
                                    .put("gasPrice", gasPrice)));
                    if (unsigned.size() == PaymentLoad.BATCH) {
                        own.add(signed(unsigned));
                        unsigned = JSON.createArrayNode();
                    }
                }
            }
            if (!unsigned.isEmpty()) {
                own.add(signed(unsigned));
            }
            requests.add(own);
        }
        return requests;
    }

    private static ObjectNode payment(String from, String to, int nonce) {
        return JSON.createObjectNode()
                .put("from", from)
                .put("to", to)
                .put("value", "0x1")
                .put("gas", "0x5208")
                .put("nonce", "0x" + Integer.toHexString(nonce));
    }

    private ArrayNode signed(ArrayNode unsigned) {
        ArrayNode batch = JSON.createArrayNode();
        for (JsonNode answer : post(unsigned)) {
            if (answer.has("error")) {
                throw new StartFailed("anvil did not sign a payment: " + answer.path("error"));
            }
            batch.add(request("eth_sendRawTransaction", answer.path("result").asText()));
        }
        return batch;
    }

    private void send(List<ArrayNode> requests) {
        for (ArrayNode request : requests) {
            for (JsonNode answer : post(request)) {
                if (answer.has("error")) {
                    throw new StartFailed("anvil refused a payment: " + answer.path("error"));
                }
            }
        }
    }

    private void awaitMined() {
        long end = System.nanoTime() + MINED_MAX.toNanos();
        long counted = 0;
        long next = 1;
        while (counted < transactions) {
            if (number(call("eth_blockNumber")) < next) {
                if (System.nanoTime() > end) {
                    throw new StartFailed("anvil included " + counted + " of " + transactions + " payments");
                }
                stopper.pause(POLL_MILLIS);
                continue;
            }
            counted += number(call("eth_getBlockTransactionCountByNumber", "0x" + Long.toHexString(next++)));
        }
    }

    private static long number(JsonNode hex) {
        return Long.decode(hex.asText());
    }

    private static ObjectNode request(String method, Object... parameters) {
        return JSON.createObjectNode()
                .put("jsonrpc", "2.0")
                .put("id", 1)
                .put("method", method)
                .set("params", JSON.valueToTree(parameters));
    }

    private JsonNode call(String method, Object... parameters) {
        return post(request(method, parameters)).path("result");
    }

    private JsonNode post(JsonNode body) {
        try {
            HttpRequest request = HttpRequest.newBuilder(url)
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                    .build();
            return JSON.readTree(client.send(request, HttpResponse.BodyHandlers.ofByteArray())
                    .body());
        } catch (IOException e) {
            throw new StartFailed("anvil does not answer: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailed("interrupted while waiting for anvil", e);
        }
    }
}
