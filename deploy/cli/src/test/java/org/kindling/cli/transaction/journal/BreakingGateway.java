package org.kindling.cli.transaction.journal;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.TestNetwork;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.LedgerReader;
import org.shredzone.acme4j.toolbox.JSON;

/** A gateway on loopback that breaks at chosen submissions, and then answers nothing until the next command. */
public final class BreakingGateway implements AutoCloseable {
    public enum Fate {
        PASSES,
        REQUEST_LOST,
        ANSWER_LOST,
        /** It passes, and the answer says that it has not. */
        DENIED
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    private final Map<Hash, Integer> submissions = new ConcurrentHashMap<>();
    private final Set<Hash> forwarded = ConcurrentHashMap.newKeySet();
    private final TestNetwork network;
    private final String data;
    private volatile List<Fate> fates = List.of();
    private volatile boolean isBroken;
    private volatile int spared;

    BreakingGateway(TestNetwork network) throws IOException {
        this(network, "me");
    }

    public BreakingGateway(TestNetwork network, String data) throws IOException {
        this.data = data;
        this.network = network;
        server.createContext("/", this::handle);
        server.start();
    }

    /** Sets what happens to the first submissions of each transaction, and forgets those so far. */
    public BreakingGateway with(Fate... first) {
        fates = List.of(first);
        spared = 0;
        submissions.clear();
        forwarded.clear();
        isBroken = false;
        return this;
    }

    public BreakingGateway losingSecondTransaction() {
        with(Fate.REQUEST_LOST);
        spared = 1;
        return this;
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    String options() {
        return " --api " + url() + " --token-file ~/" + data + "/api.token --json";
    }

    public CommandOutput run(String line, Object... values) {
        isBroken = false;
        return network.run(line + options(), values);
    }

    public Set<Hash> submitted() {
        return Set.copyOf(submissions.keySet());
    }

    Set<Hash> forwarded() {
        return Set.copyOf(forwarded);
    }

    private void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        try (exchange) {
            Optional<Hash> id = Optional.empty();
            if (!isBroken
                    && body.length > 0
                    && exchange.getRequestURI().getPath().startsWith("/v1/txs")) {
                id = Optional.of(LedgerReader.transaction(
                                JSON.readTree(body).findValue("transaction").binaryValue())
                        .id());
            }
            Fate fate = id.map(each -> submissions.merge(each, 1, Integer::sum) - 1)
                    .filter(count -> count < fates.size() && submissions.size() > spared)
                    .map(fates::get)
                    .orElse(isBroken ? Fate.REQUEST_LOST : Fate.PASSES);
            isBroken = fate != Fate.PASSES && fate != Fate.DENIED;
            if (fate != Fate.REQUEST_LOST) {
                HttpURLConnection peer = forward(exchange, body);
                int status = peer.getResponseCode();
                byte[] answer;
                try (InputStream in = status < 400 ? peer.getInputStream() : peer.getErrorStream()) {
                    answer = in == null ? new byte[0] : in.readAllBytes();
                }
                id.ifPresent(forwarded::add);
                if (fate == Fate.DENIED) {
                    answer = JSON.writeValueAsBytes(List.of(JSON.createObjectNode()
                            .put("type", "about:blank")
                            .put("status", 409)
                            .put("reason", "not-next")
                            .put("title", "Not submitted")
                            .put("detail", "not the next nonce")
                            .<ObjectNode>set("attempt", JSON.readTree(body).findValue("attempt"))));
                }
                if (fate != Fate.ANSWER_LOST) {
                    Optional.ofNullable(peer.getContentType())
                            .ifPresent(type -> exchange.getResponseHeaders().set("Content-Type", type));
                    exchange.getResponseHeaders().set("Connection", "close");
                    exchange.sendResponseHeaders(status, answer.length == 0 ? -1 : answer.length);
                    exchange.getResponseBody().write(answer);
                }
            }

        } catch (MalformedException e) {
            throw new IOException(e);
        }
    }

    private HttpURLConnection forward(HttpExchange exchange, byte[] body) throws IOException {
        String url = Files.readString(network.peer(data).directory().resolve("api.url"))
                .strip();
        HttpURLConnection peer = (HttpURLConnection)
                URI.create(url + exchange.getRequestURI()).toURL().openConnection(Proxy.NO_PROXY);
        peer.setRequestMethod(exchange.getRequestMethod());
        peer.setRequestProperty("Accept", "*/*");
        for (String name : List.of("Authorization", "Content-Type", "Accept")) {
            exchange.getRequestHeaders()
                    .getOrDefault(name, List.of())
                    .forEach(value -> peer.setRequestProperty(name, value));
        }
        if (body.length > 0) {
            peer.setDoOutput(true);
            peer.getOutputStream().write(body);
        }
        return peer;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
