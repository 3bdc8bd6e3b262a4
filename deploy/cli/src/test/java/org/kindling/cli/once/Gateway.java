package org.kindling.cli.once;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Transaction;

/**
 * A broken HTTP gateway on loopback. A seed decides what happens to the n-th submission and the n-th read at each of
 * its ports. It decodes transactions only for its records: no answer of its own depends on them.
 */
final class Gateway implements AutoCloseable {
    private static final int PAYMENT_FAULT_PERCENT = 40;
    private static final int OTHER_FAULT_PERCENT = 8;
    private static final int UPSTREAM_MILLIS = 30_000;
    private static final int GATHER_MILLIS = 5_000;
    private static final AtomicInteger CLIENTS = new AtomicInteger();

    private enum Mishap {
        NONE,
        LOSE_REQUEST,
        /** The caller gets a failure, and the peer gets the request after later ones. */
        HOLD_REQUEST,
        DELAY_REQUEST,
        /** The caller gets the answer to the second copy. */
        REPEAT_AT_ONCE,
        REPEAT_LATER,
        /** The peer gets an earlier request instead. */
        REPLACE_REQUEST,
        DELAY_ANSWER,
        LOSE_ANSWER,
        REPLACE_ANSWER,
        EARLIER_ANSWER,
        CUT_ANSWER,
        KILL_CALLER
    }

    private record Request(
            Port port,
            String method,
            String target,
            Map<String, String> headers,
            byte[] body,
            List<Transaction> transactions) {
        /** Without ids, addresses and numbers. */
        String route() {
            return method + target.replaceAll("\\?.*|/\\w{30,}|/\\d+", "");
        }
    }

    private record Exchange(Request request, Reply reply) {}

    private record Held(Request request, int untilSubmission) {}

    private record Note(Request request, String text) {}

    private final Random seeds;
    private final int delayMillisMax;
    private final long startNanos = System.nanoTime();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> servers = new ArrayList<>();
    private final Queue<Request> submissions = new ConcurrentLinkedQueue<>();
    private final Queue<Exchange> exchanges = new ConcurrentLinkedQueue<>();
    private final Queue<Held> held = new ConcurrentLinkedQueue<>();
    private final Queue<Judge.Delivery> deliveries = new ConcurrentLinkedQueue<>();
    private final Queue<Note> notes = new ConcurrentLinkedQueue<>();
    private volatile boolean isRepaired;
    private volatile CountDownLatch firstSubmissions = new CountDownLatch(0);

    Gateway(long seed, int delayMillisMax) {
        this.seeds = new Random(seed);
        this.delayMillisMax = delayMillisMax;
    }

    /** Opens a port for one caller, and returns its URL. */
    String open(String caller, Cluster.Member peer, boolean isPublic, Runnable killCaller) throws IOException {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        servers.add(server);
        Port port = new Port(caller, peer, isPublic, killCaller);
        threads.execute(() -> {
            try {
                while (true) {
                    Socket socket = server.accept();
                    threads.execute(() -> port.serve(socket));
                }
            } catch (IOException | RejectedExecutionException closed) {
                // The scenario is over.
            }
        });
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    /** Delays the next submissions a little until there are so many, so that programs race however they start. */
    void gather(int count) {
        firstSubmissions = new CountDownLatch(count);
    }

    /** From now on it only forwards. */
    void repair() {
        isRepaired = true;
    }

    /** Delivers what it holds, and again all that no peer has accepted. Repeating the rest would hide a loss. */
    void deliverLate() {
        release(Integer.MAX_VALUE);
        Set<Bytes> bodies = new HashSet<>();
        for (Request request : List.copyOf(submissions)) {
            if (bodies.add(Bytes.wrap(request.body()))
                    && deliveries.stream()
                            .noneMatch(each -> each.transaction()
                                    .equals(request.transactions().get(0).id().hex()))) {
                forward(request, "much later");
            }
        }
    }

    private void release(int submission) {
        for (Held each : List.copyOf(held)) {
            if (each.untilSubmission() <= submission && held.remove(each)) {
                forward(each.request(), "later");
            }
        }
    }

    int submissionCount() {
        return submissions.size();
    }

    /** Of all transactions that have left a caller; -1 without any. */
    long highestNonce() {
        return transactions().mapToLong(each -> each.body().nonce()).max().orElse(-1);
    }

    private Stream<Transaction> transactions() {
        return submissions.stream().flatMap(request -> request.transactions().stream());
    }

    List<Judge.Delivery> deliveries() {
        return List.copyOf(deliveries);
    }

    /** The requests that name a transaction of a payment, and the accepted ones with the same nonces. */
    List<String> requestsOf(String reference) {
        List<Transaction> own = transactions()
                .filter(each -> new String(each.encoded().toArray(), UTF_8).contains(reference))
                .toList();
        return notes.stream()
                .filter(note -> own.stream().anyMatch(each -> concerns(note, each)))
                .map(Note::text)
                .toList();
    }

    private static boolean concerns(Note note, Transaction transaction) {
        return note.request().target().contains(transaction.id().hex())
                || note.text().contains(transaction.id().hex().substring(0, 8))
                || (note.text().contains("#" + transaction.body().nonce() + " ")
                        && note.text().contains("\"level\""));
    }

    List<String> requests() {
        return notes.stream().map(Note::text).toList();
    }

    private void note(Request request, String what) {
        String items = request.transactions().stream()
                .map(each -> " " + each.id().hex().substring(0, 8) + "#"
                        + each.body().nonce())
                .collect(Collectors.joining());
        notes.add(new Note(
                request,
                "%6d ms %s at %s: %s %s%s %.400s"
                        .formatted(
                                (System.nanoTime() - startNanos) / 1_000_000,
                                request.port().caller,
                                request.port().peer.disk().name(),
                                request.method(),
                                request.target().replaceAll("(\\w{8})\\w{30,}", "$1"),
                                items,
                                what)));
    }

    private Reply forward(Request request, String when) {
        Judge.Disk before = request.port().peer.disk();
        Reply reply;
        try {
            HttpURLConnection connection = request.port().connect(request);
            int status = connection.getResponseCode();
            try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                reply = new Reply(
                        status,
                        String.valueOf(connection.getContentType()),
                        in == null ? new byte[0] : in.readAllBytes());
            }
        } catch (ConnectException down) {
            note(request, when + ": the peer is down");
            return Reply.NONE;
        } catch (IOException broken) {
            reply = Reply.NONE;
        }
        if (request.target().startsWith("/v1/wallets")) {
            // Clients would learn a way around the gateway.
            reply = Reply.json(new String(reply.body(), UTF_8).replaceAll("\"urls\":\\[[^]]*]", "\"urls\":[]"));
        }
        String text = new String(reply.body(), UTF_8);
        for (Transaction each : request.transactions()) {
            if (reply.status() == 0
                    || text.contains("undecided")
                    || text.contains("\"id\":\"" + each.id().hex())) {
                deliveries.add(new Judge.Delivery(
                        each.id().hex(),
                        each.body().nonce(),
                        before.isLost() ? before : request.port().peer.disk()));
            }
        }
        exchanges.add(new Exchange(request, reply));
        note(request, when + ": the peer answers " + reply);
        return reply;
    }

    private Optional<Exchange> earlier(Request request, Random random) {
        String route = request.route();
        boolean isAnyRoute = random.nextInt(5) == 0;
        List<Exchange> like = exchanges.stream()
                .filter(each -> isAnyRoute || each.request().route().equals(route))
                .toList();
        return like.isEmpty() ? Optional.empty() : Optional.of(Scenario.pick(random, like));
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket server : servers) {
            server.close();
        }
        threads.shutdownNow();
    }

    /** The chances of one request after the other. Some last for several requests, as an outage does. */
    private static final class Chances {
        private final Random random;
        private long current;
        private int left;

        Chances(long seed) {
            random = new Random(seed);
        }

        synchronized Random next() {
            if (left-- == 0) {
                current = random.nextLong();
                left = random.nextInt(6) == 0 ? random.nextInt(6) : 0;
            }
            return new Random(current);
        }
    }

    private final class Port {
        final String caller;
        final Cluster.Member peer;
        private final boolean isPublic;
        private final Runnable killCaller;
        private final Chances ofSubmissions = new Chances(seeds.nextLong());
        private final Chances ofReads = new Chances(seeds.nextLong());

        /** Each caller stands for a machine, with its own allowance at a public listener (RFC 5737). */
        private final String address = "192.0.2." + (1 + CLIENTS.getAndIncrement() % 250);

        Port(String caller, Cluster.Member peer, boolean isPublic, Runnable killCaller) {
            this.caller = caller;
            this.peer = peer;
            this.isPublic = isPublic;
            this.killCaller = killCaller;
        }

        void serve(Socket socket) {
            try (socket) {
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(UPSTREAM_MILLIS);
                Request request = read(new BufferedInputStream(socket.getInputStream()));
                boolean isRead = request.transactions().isEmpty();
                Random random = (isRead ? ofReads : ofSubmissions).next();
                // A wrong answer about a payment does more harm than one about the network.
                boolean isAboutPayment = request.target().matches(".*/(txs|nonces|marks)\\b.*");
                Mishap mishap = !isRepaired
                                && random.nextInt(100) < (isAboutPayment ? PAYMENT_FAULT_PERCENT : OTHER_FAULT_PERCENT)
                        ? Scenario.pick(random, List.of(Mishap.values()))
                        : Mishap.NONE;
                if (request.target().startsWith("/v1/events")) {
                    stream(request, mishap, random, socket.getOutputStream());
                    return;
                }
                if (!isRead) {
                    submissions.add(request);
                    firstSubmissions.countDown();
                    firstSubmissions.await(GATHER_MILLIS, TimeUnit.MILLISECONDS);
                }
                Reply reply = answer(request, mishap, random);
                if (mishap != Mishap.NONE) {
                    note(request, mishap + ": the caller gets " + reply);
                }
                release(submissions.size());
                reply.write(
                        socket.getOutputStream(),
                        reply.body().length + (mishap == Mishap.CUT_ANSWER ? random.nextInt(2) : 0));
            } catch (IOException gone) {
                // The caller or the peer was killed.
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }

        private Reply answer(Request request, Mishap mishap, Random random) throws IOException {
            Reply invented = Reply.invented(random, request.transactions().size());
            int delayMillis = random.nextInt(random.nextInt(10) == 0 ? delayMillisMax : 600);
            if (mishap == Mishap.HOLD_REQUEST || mishap == Mishap.REPEAT_LATER) {
                held.add(new Held(request, submissions.size() + (1 << random.nextInt(7))));
            }
            return switch (mishap) {
                case NONE, REPEAT_LATER -> forward(request, "now");
                case LOSE_REQUEST, HOLD_REQUEST -> invented;
                case DELAY_REQUEST -> {
                    Cluster.pause(delayMillis);
                    yield forward(request, "delayed");
                }
                case REPEAT_AT_ONCE -> {
                    forward(request, "now");
                    yield forward(request, "again");
                }
                case REPLACE_REQUEST ->
                    earlier(request, random)
                            .map(other -> forward(other.request(), "instead"))
                            .orElse(invented);
                case DELAY_ANSWER -> {
                    Reply reply = forward(request, "now");
                    Cluster.pause(delayMillis);
                    yield reply;
                }
                case LOSE_ANSWER -> replaced(request, Reply.NONE);
                case REPLACE_ANSWER -> replaced(request, invented);
                case EARLIER_ANSWER ->
                    replaced(
                            request,
                            earlier(request, random).map(Exchange::reply).orElse(invented));
                case CUT_ANSWER -> forward(request, "now").shortened(random);
                case KILL_CALLER -> {
                    killCaller.run();
                    yield random.nextInt(3) == 0 ? invented : replaced(request, invented);
                }
            };
        }

        private Reply replaced(Request request, Reply replacement) {
            forward(request, "now");
            return replacement;
        }

        /** A broken gateway cuts each stream, at any byte. */
        private void stream(Request request, Mishap mishap, Random random, OutputStream out) throws IOException {
            if (mishap != Mishap.NONE) {
                Reply invented = Reply.invented(random, 0);
                invented.write(out, invented.body().length);
                return;
            }
            HttpURLConnection connection = connect(request);
            try {
                InputStream in = connection.getInputStream();
                out.write("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Type: text/event-stream\r\n\r\n"
                        .getBytes(UTF_8));
                byte[] part = new byte[8_192];
                int left = isRepaired ? Integer.MAX_VALUE : random.nextInt(10_000);
                for (int count = in.read(part); count >= 0 && left > 0; count = in.read(part)) {
                    out.write(part, 0, Math.min(count, left));
                    left -= count;
                }
            } finally {
                connection.disconnect();
            }
        }

        HttpURLConnection connect(Request request) throws IOException {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create(peer.url(isPublic) + request.target()).toURL().openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout(UPSTREAM_MILLIS);
            connection.setRequestMethod(request.method());
            connection.setRequestProperty("X-Forwarded-For", address);
            for (String name : List.of("accept", "authorization", "content-type", "prefer")) {
                Optional.ofNullable(request.headers().get(name))
                        .ifPresent(value -> connection.setRequestProperty(name, value));
            }
            if (request.body().length > 0) {
                connection.setDoOutput(true);
                connection.setFixedLengthStreamingMode(request.body().length);
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(request.body());
                }
            }
            return connection;
        }

        private Request read(InputStream in) throws IOException {
            String[] first = line(in).split(" ", 3);
            Map<String, String> headers = new HashMap<>();
            for (String line = line(in); !line.isEmpty(); line = line(in)) {
                String[] parts = line.split(":", 2);
                headers.put(parts[0].toLowerCase(Locale.ROOT), parts[1].strip());
            }
            byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
            List<Transaction> transactions = Program.JSON.readTree(body).findValuesAsText("transaction").stream()
                    .flatMap(text -> JavaPayer.decode(text).stream())
                    .toList();
            return new Request(this, first[0], first[1], headers, body, transactions);
        }
    }

    /** Fails unless the line is whole. */
    static String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.write(next);
        }
        return line.toString(UTF_8).strip();
    }
}
