package org.kindling.bench.network;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.kindling.bench.Rounding;
import org.kindling.client.http.internal.HttpTransport;
import org.kindling.localnet.process.Daemons;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.scenario.measure.Distribution;

/**
 * Payments in requests of one size on some connections, each of which waits for the answer before its next request.
 * The accounts pay in turn, and each uses one connection.
 *
 * @param batch payments in a request; one is sent by itself, several as an array
 */
public record RequestLoad(int accounts, int transactions, int batch, int connections) {
    private static final long RETRY_MILLIS = 20;
    private static final int RETRIES_MAX = 1_000;
    private static final int SHOWN_CHARACTERS = 400;
    /** The first part of the requests, which is not timed. */
    private static final double WARM_UP = 0.25;

    /** The payment of an account with this nonce. */
    record Turn(int account, int nonce) {}

    /**
     * @param isRefusal whether an answer refuses any payment; the request is then repeated
     * @param bodyOfArray makes a request of the array of several payments
     */
    record Server(URI url, String token, Predicate<String> isRefusal, UnaryOperator<String> bodyOfArray) {
        Server(URI url, String token, Predicate<String> isRefusal) {
            this(url, token, isRefusal, UnaryOperator.identity());
        }
    }

    /**
     * The figures after the warm-up.
     *
     * @param repeated requests that the server had no room for
     */
    public record Result(long acceptedPerSecond, double requestMillisMedian, double requestMillisP99, int repeated) {}

    /** The payments of each connection, in their order. */
    List<List<Turn>> turns() {
        List<List<Turn>> all = new ArrayList<>();
        for (int connection = 0; connection < connections; connection++) {
            all.add(new ArrayList<>());
        }
        for (int i = 0; i < transactions; i++) {
            all.get(i % accounts % connections).add(new Turn(i % accounts, i / accounts));
        }
        return all;
    }

    /** @param payments the JSON of each payment, as {@link #turns} orders them */
    Result send(Server server, List<List<String>> payments) {
        ExecutorService pool = Executors.newFixedThreadPool(connections, Daemons.named("payer"));
        try {
            List<List<String>> first = payments.stream()
                    .map(own -> own.subList(0, (int) (WARM_UP * own.size())))
                    .toList();
            List<List<String>> rest = payments.stream()
                    .map(own -> own.subList((int) (WARM_UP * own.size()), own.size()))
                    .toList();
            Result _ = time(server, first, pool);
            return time(server, rest, pool);
        } finally {
            pool.shutdownNow();
        }
    }

    private Result time(Server server, List<List<String>> payments, Executor pool) {
        List<List<String>> bodies =
                payments.stream().map(own -> bodies(server, own)).toList();
        AtomicInteger repeated = new AtomicInteger();
        long start = System.nanoTime();
        List<CompletableFuture<List<Double>>> senders = bodies.stream()
                .map(own -> CompletableFuture.supplyAsync(() -> post(server, own, repeated), pool))
                .toList();
        List<Double> millis =
                senders.stream().flatMap(sender -> join(sender).stream()).toList();
        double seconds = (System.nanoTime() - start) / 1e9;
        Distribution all = new Distribution(millis.isEmpty() ? List.of(0.0) : millis);
        return new Result(
                Math.round(payments.stream().mapToInt(List::size).sum() / seconds),
                Rounding.thousandths(all.median()),
                Rounding.thousandths(all.quantile(0.99)),
                repeated.get());
    }

    private List<String> bodies(Server server, List<String> payments) {
        List<String> bodies = new ArrayList<>();
        for (int from = 0; from < payments.size(); from += batch) {
            String joined = String.join(",", payments.subList(from, Math.min(payments.size(), from + batch)));
            bodies.add(batch == 1 ? joined : server.bodyOfArray().apply("[" + joined + "]"));
        }
        return bodies;
    }

    /** @return the time of each request, with its repetitions */
    private static List<Double> post(Server server, List<String> bodies, AtomicInteger repeated) {
        List<Double> millis = new ArrayList<>();
        Stopper stopper = new Stopper();
        try {
            for (String body : bodies) {
                long start = System.nanoTime();
                String answer = post(server.url(), server.token(), body);
                for (int retries = 0; server.isRefusal().test(answer); retries++) {
                    if (retries == RETRIES_MAX || stopper.isStopped()) {
                        throw new StartFailed(server.url() + " refused a payment; its answer ends with: "
                                + answer.substring(Math.max(0, answer.length() - SHOWN_CHARACTERS)));
                    }
                    repeated.incrementAndGet();
                    stopper.pause(RETRY_MILLIS);
                    answer = post(server.url(), server.token(), body);
                }
                millis.add((System.nanoTime() - start) / 1e6);
            }
            return millis;
        } catch (IOException e) {
            throw new StartFailed(server.url() + " does not answer: " + e.getMessage(), e);
        }
    }

    /** The client of every server that is compared; returns the answer whatever its status. */
    static String post(URI url, String token, String json) throws IOException {
        HttpTransport.Response answer = new HttpTransport(
                        url.toString(), token, HttpTransport.Server.of("server", "see its log"))
                .send("POST", "", json.getBytes(StandardCharsets.UTF_8), Duration.ofMinutes(1));
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    private static <T> T join(CompletableFuture<T> sender) {
        try {
            return sender.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof StartFailed reason ? reason : new StartFailed(failed.toString(), failed);
        }
    }
}
