package org.kindling.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.LedgerReader;

/** An HTTP server with fixed responses by path, which imitates a peer in a rare state. */
public final class CannedResponses implements AutoCloseable {
    /** Stands for the id of the submitted transaction in the answer to it. */
    static final String SUBMITTED_ID = "SUBMITTED_ID";

    /** Stands for the last part of the path, such as an id or an address. */
    static final String ASKED = "ASKED";

    private final HttpServer server;
    private final AtomicInteger submissions = new AtomicInteger();

    /** @param answers JSON bodies by path prefix */
    public CannedResponses(Map<String, String> answers) throws IOException {
        this(answers, 0);
    }

    /** @param lost the first so many submissions get no answer */
    CannedResponses(Map<String, String> answers, int lost) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        answers.forEach((path, text) -> server.createContext(path, exchange -> {
            if (exchange.getRequestMethod().equals("POST")) {
                if (submissions.incrementAndGet() <= lost) {
                    exchange.close();
                    return;
                }
            }
            String filled = text.contains(SUBMITTED_ID) ? text.replace(SUBMITTED_ID, submittedId(exchange)) : text;
            String asked = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            byte[] answer = filled.replace(ASKED, asked).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(answer);
            }
        }));
        server.start();
    }

    private static String submittedId(HttpExchange exchange) throws IOException {
        byte[] signed = new ObjectMapper()
                .readTree(exchange.getRequestBody())
                .findValue("transaction")
                .binaryValue();
        try {
            return LedgerReader.transaction(signed).id().hex();
        } catch (MalformedException e) {
            throw new IOException(e);
        }
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    int submissions() {
        return submissions.get();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
