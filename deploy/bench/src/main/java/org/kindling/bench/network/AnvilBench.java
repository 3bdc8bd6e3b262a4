package org.kindling.bench.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kindling.api.json.Json;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.Rounding;
import org.kindling.bench.ServerUse;
import org.kindling.localnet.load.PaymentLoad;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.StartFailed;
import org.kindling.protocol.internal.Wait;

/**
 * Sends as many payments to anvil, the development node of Foundry, as to Kindling's peers: signed before, between as
 * many accounts, and as many in a request. Anvil checks and executes them in one process.
 */
public final class AnvilBench {
    private static final long TRANSFER_GAS = 21_000;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration START_MAX = Duration.ofSeconds(20);
    private static final Duration MINED_MAX = Duration.ofMinutes(10);

    private final String program;
    private final RequestLoad load;
    private final Path directoryPath;
    private final Consumer<String> progress;

    private URI url = URI.create("http://127.0.0.1/");

    /**
     * @param program path or name of anvil
     * @param directoryPath working directory of anvil
     */
    public AnvilBench(String program, RequestLoad load, Path directoryPath, Consumer<String> progress) {
        this.program = program;
        this.load = load;
        this.directoryPath = directoryPath;
        this.progress = progress;
    }

    /** A request of JSON-RPC 2.0. */
    private record Call(String jsonrpc, int id, String method, List<Object> params) {
        Call(String method, Object... parameters) {
            this("2.0", 1, method, List.of(parameters));
        }
    }

    private record Batch(@JsonInline List<Call> calls) {}

    /** Numbers are in hex. */
    private record Transfer(String from, String to, String value, String gas, String nonce, String gasPrice) {}

    private record Reply(Optional<String> result, Optional<Refusal> error) {
        String require(String failure) {
            return result.orElseThrow(() ->
                    new StartFailed(failure + ": " + error.map(Refusal::message).orElse("no result")));
        }
    }

    private record Refusal(String message) {}

    private record Replies(@JsonInline List<Reply> replies) {}

    private record Accounts(List<String> result) {}

    /** The figures. */
    public record Result(
            long minedPerSecond,
            double cpuMillisPerTransaction,
            @JsonInline RequestLoad.Result requests) {}

    public Result run() {
        Process anvil = start();
        int transactions = load.transactions();
        try {
            progress.accept("signing " + transactions + " payments for anvil");
            List<List<String>> payments = sign();
            progress.accept("sending them");
            Duration cpuBefore = cpu(anvil);
            long startNanos = System.nanoTime();
            RequestLoad.Result requests =
                    load.send(new RequestLoad.Server(url, "", answer -> answer.contains("\"error\"")), payments);
            awaitMined();
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            double cpuMillis = cpu(anvil).minus(cpuBefore).toMillis();
            return new Result(
                    Math.round(transactions / seconds), Rounding.thousandths(cpuMillis / transactions), requests);
        } finally {
            stop(anvil);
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
                            Integer.toString(load.accounts()),
                            "--block-time",
                            "1",
                            "--disable-block-gas-limit",
                            "--silent")
                    .directory(directoryPath.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(directoryPath.resolve("anvil.log").toFile()));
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
        Wait wait = Wait.upTo(START_MAX, POLL, POLL);
        while (true) {
            try {
                number("eth_blockNumber");
                return;
            } catch (StartFailed notYet) {
                if (!anvil.isAlive() || !wait.again()) {
                    stop(anvil);
                    throw new StartFailed(
                            "anvil does not answer; its output is in " + directoryPath.resolve("anvil.log"));
                }
            }
        }
    }

    /** Has all payments signed before the time starts. */
    private List<List<String>> sign() {
        List<String> payers = post(new Call("eth_accounts"), Accounts.class).result();
        String gasPrice = hex(2 * number("eth_gasPrice"));
        List<List<String>> payments = new ArrayList<>();
        for (List<RequestLoad.Turn> turns : load.turns()) {
            List<String> own = new ArrayList<>();
            for (int from = 0; from < turns.size(); from += PaymentLoad.BATCH) {
                List<Call> unsigned = turns.subList(from, Math.min(turns.size(), from + PaymentLoad.BATCH)).stream()
                        .map(turn -> new Call(
                                "eth_signTransaction",
                                new Transfer(
                                        payers.get(turn.account()),
                                        payers.get((turn.account() + 1) % payers.size()),
                                        hex(1),
                                        hex(TRANSFER_GAS),
                                        hex(turn.nonce()),
                                        gasPrice)))
                        .toList();
                for (Reply reply : post(new Batch(unsigned), Replies.class).replies()) {
                    own.add(Json.write(
                            new Call("eth_sendRawTransaction", reply.require("anvil did not sign a payment"))));
                }
            }
            payments.add(own);
        }
        return payments;
    }

    private void awaitMined() {
        Wait wait = Wait.upTo(MINED_MAX, POLL, POLL);
        long counted = 0;
        long next = 1;
        while (counted < load.transactions()) {
            if (number("eth_blockNumber") >= next) {
                counted += number("eth_getBlockTransactionCountByNumber", hex(next++));
            } else if (!wait.again()) {
                throw new StartFailed("anvil included " + counted + " of " + load.transactions() + " payments");
            }
        }
    }

    private static String hex(long number) {
        return "0x" + Long.toHexString(number);
    }

    private long number(String method, Object... parameters) {
        return Long.decode(post(new Call(method, parameters), Reply.class).require("anvil did not answer " + method));
    }

    private <T> T post(Record body, Class<T> answer) {
        try {
            return Json.read(RequestLoad.post(url, "", Json.write(body)), answer);
        } catch (IOException e) {
            throw new StartFailed("anvil does not answer: " + e.getMessage(), e);
        }
    }
}
