package org.kindling.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;

/** An HTTP proxy on loopback whose requests a peer takes for those of another machine. */
public final class ForwardingProxy implements AutoCloseable {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final BlockingQueue<Integer> statuses = new LinkedBlockingQueue<>();
    private final String target;
    private final UnaryOperator<String> paths;
    private volatile Map<String, UnaryOperator<String>> changes = Map.of();

    public ForwardingProxy(String target) throws IOException {
        this(target, path -> path);
    }

    /** @param paths changes the path and query of each request */
    public ForwardingProxy(String target, UnaryOperator<String> paths) throws IOException {
        this.target = target;
        this.paths = paths;
        server.setExecutor(threads);
        server.createContext("/", this::forward);
        server.start();
    }

    /** Changes the text of the answers to one path from now on. */
    void change(String path, UnaryOperator<String> answers) {
        changes = Map.of(path, answers);
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Of the answers since the last call. */
    public List<Integer> takeStatuses() {
        List<Integer> taken = new ArrayList<>();
        statuses.drainTo(taken);
        return taken;
    }

    private void forward(HttpExchange exchange) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(target + paths.apply(exchange.getRequestURI().toString())))
                .method(
                        exchange.getRequestMethod(),
                        HttpRequest.BodyPublishers.ofByteArray(
                                exchange.getRequestBody().readAllBytes()))
                .header("X-Forwarded-For", "192.0.2.7");
        for (String name : List.of("Authorization", "Content-Type")) {
            exchange.getRequestHeaders().getOrDefault(name, List.of()).forEach(value -> request.header(name, value));
        }
        try (exchange) {
            HttpResponse<InputStream> response =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            statuses.add(response.statusCode());
            exchange.sendResponseHeaders(response.statusCode(), 0);
            try (InputStream in = response.body()) {
                OutputStream out = exchange.getResponseBody();
                UnaryOperator<String> change =
                        changes.get(exchange.getRequestURI().getPath());
                if (change != null && response.statusCode() == 200) {
                    out.write(change.apply(new String(in.readAllBytes(), UTF_8)).getBytes(UTF_8));
                }
                byte[] part = new byte[8_192];
                for (int count = in.read(part); count >= 0; count = in.read(part)) {
                    out.write(part, 0, count);
                    out.flush();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
