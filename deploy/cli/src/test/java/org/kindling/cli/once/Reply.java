package org.kindling.cli.once;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** An HTTP answer, of a peer or of a {@link Gateway} itself. */
record Reply(int status, String type, byte[] body) {
    /** The connection closes without an answer. */
    static final Reply NONE = new Reply(0, "", new byte[0]);

    private static final String JSON = "application/json";
    private static final String PROBLEM = "application/problem+json";
    private static final List<Integer> STATUSES =
            List.of(200, 202, 204, 302, 400, 401, 403, 404, 405, 408, 409, 413, 422, 429, 500, 501);

    private record Refusal(int status, String fault, String reason) {
        Refusal(int status, String fault) {
            this(status, fault, fault);
        }

        String text() {
            return problem(status).put("fault", fault).put("reason", reason).toString();
        }
    }

    private static final List<Refusal> REFUSALS = List.of(
            new Refusal(422, "balance-too-low"),
            new Refusal(422, "nonce-used"),
            new Refusal(422, "nonce-gap"),
            new Refusal(422, "conflicting-transaction"),
            new Refusal(422, "too-many-pending"),
            new Refusal(422, "transaction-expired"),
            new Refusal(422, "already-booked"),
            new Refusal(409, "not-next"),
            new Refusal(403, "not-a-member"),
            new Refusal(404, "not-found", "unknown-path"),
            new Refusal(404, "not-found", "unknown-transaction"),
            new Refusal(503, "unavailable", "busy"),
            new Refusal(503, "too-many-unsettled"));

    static Reply json(String body) {
        return of(200, JSON, body);
    }

    private static Reply of(int status, String type, String body) {
        return new Reply(status, type, status == 204 ? new byte[0] : body.getBytes(UTF_8));
    }

    /** @param items how many transactions the request has */
    static Reply invented(Random random, int items) {
        int status = random.nextBoolean() ? random.nextInt(502, 505) : Scenario.pick(random, STATUSES);
        Refusal refusal = Scenario.pick(random, REFUSALS);
        return switch (random.nextInt(9)) {
            case 0, 1 -> of(status, PROBLEM, problem(status).toString());
            case 2 -> of(status, "text/html", "<html><h1>" + status + "</h1></html>");
            case 3 -> of(status, JSON, "");
            case 4 ->
                of(
                        random.nextBoolean() ? 200 : status,
                        JSON,
                        Scenario.pick(random, List.of("{}", "[]", "[{}]", "[null]", "null", "{\"message\":\"ok\"}")));
            case 5 -> of(refusal.status(), PROBLEM, refusal.text());
            case 6, 7 -> json(Collections.nCopies(items, refusal.text()).toString());
            default -> NONE;
        };
    }

    private static ObjectNode problem(int status) {
        return Program.JSON
                .createObjectNode()
                .put("type", "about:blank")
                .put("title", "Gateway")
                .put("status", status)
                .put("detail", "an answer of the gateway");
    }

    /** Well-formed HTTP with the first part of the body. */
    Reply shortened(Random random) {
        return new Reply(status, type, Arrays.copyOf(body, random.nextInt(Math.max(1, body.length))));
    }

    /** @param length what the head announces */
    void write(OutputStream out, int length) throws IOException {
        if (status != 0) {
            out.write(("HTTP/1.1 " + status + " Status\r\nConnection: close\r\nContent-Type: " + type
                            + "\r\nContent-Length: " + length + "\r\n\r\n")
                    .getBytes(UTF_8));
            out.write(body);
        }
    }

    @Override
    public String toString() {
        String text = type.contains("json") ? new String(body, UTF_8) : type;
        return status == 0
                ? "nothing"
                : status + " "
                        + text.replaceAll("\"(type|title|detail)\":\"[^\"]*\",?", "")
                                .replaceAll("([\\w+/]{8})[\\w+/]{32,}", "$1");
    }
}
