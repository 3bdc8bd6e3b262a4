package org.kindling.peer.shell.acme;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.kindling.api.json.Json;
import org.kindling.tracker.PrivateAuthority;
import org.shredzone.acme4j.toolbox.JSON;

/** An ACME server on loopback that checks nothing, and spoils the answers of one step after it has done that step. */
final class StubAuthority implements AutoCloseable {
    static final String NAME = "club.example";
    static final Instant ISSUED = Instant.parse("2027-01-01T00:00:00Z");
    static final Instant EXPIRY = ISSUED.plus(Duration.ofDays(90));
    static final int NO_ANSWER = 0;

    final List<String> steps = new CopyOnWriteArrayList<>();
    volatile Consumer<String> beforeAnswer = step -> {};
    volatile Instant expiry = EXPIRY;
    volatile Instant renewFrom = ISSUED.plus(Duration.ofDays(60));
    volatile String afterFinalize = "valid";
    volatile String afterCreation = "ready";
    volatile String status = "";
    private volatile Spoiled spoiled = new Spoiled("", 0, "");
    private volatile String certificate = "";
    private final PrivateAuthority signer;
    private final ServerSocket server;

    private record Spoiled(String step, int status, String retryAfter) {}

    StubAuthority() throws IOException, GeneralSecurityException {
        signer = PrivateAuthority.create();
        server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        new Thread(this::serve, "stub-authority").start();
    }

    String url(String step) {
        return "http://127.0.0.1:" + server.getLocalPort() + "/" + step;
    }

    void spoil(String step, int code, String retryAfter) {
        spoiled = new Spoiled(step, code, retryAfter);
    }

    void mend() {
        spoil("", 0, "");
    }

    int count(String step) {
        return Collections.frequency(steps, step);
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
                String step = in.readLine().replaceAll(".* /(\\w+)(/[\\w-]{27}\\.[\\w-]+)? .*", "$1");
                int length = 0;
                for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
                    length = line.startsWith("Content-Length: ") ? Integer.parseInt(line.substring(16)) : length;
                }
                StringBuilder request = new StringBuilder();
                while (request.length() < length) {
                    request.append((char) in.read());
                }
                steps.add(step);
                String body = perform(step, request.toString());
                beforeAnswer.accept(step);
                socket.getOutputStream().write(answer(step, body).getBytes(US_ASCII));
            } catch (IOException | GeneralSecurityException e) {
                steps.add(e.toString());
            }
        }
    }

    private String perform(String step, String request) throws IOException, GeneralSecurityException {
        if (step.equals("finalize")) {
            Base64.Decoder base64 = Base64.getUrlDecoder();
            String payload =
                    new String(base64.decode(JSON.parse(request).get("payload").asString()), US_ASCII);
            byte[] csr = base64.decode(JSON.parse(payload).get("csr").asString());
            certificate = signer.certify(
                    new JcaPKCS10CertificationRequest(csr).getPublicKey(),
                    new PrivateAuthority.Period(expiry.minus(Duration.ofDays(90)), expiry),
                    NAME);
        }
        status = switch (step) {
            case "new" -> afterCreation;
            case "challenge" -> "ready";
            case "finalize" -> afterFinalize;
            default -> status;
        };
        Map<String, String> name = Map.of("type", "dns", "value", NAME);
        String proven = status.equals("pending") ? "pending" : "valid";
        Map<String, String> challenge =
                Map.of("type", "tls-alpn-01", "url", url("challenge"), "token", "abcd", "status", proven);
        return switch (step) {
            case "directory" ->
                Json.write(Map.of(
                        "newNonce",
                        url("nonce"),
                        "newAccount",
                        url("account"),
                        "newOrder",
                        url("new"),
                        "renewalInfo",
                        url("advice/")));
            case "advice" ->
                Json.write(Map.of("suggestedWindow", Map.of("start", renewFrom, "end", renewFrom.plusSeconds(60))));
            case "nonce" -> "";
            case "account" -> Json.write(Map.of("status", "valid"));
            case "authorization" ->
                Json.write(Map.of("status", proven, "identifier", name, "challenges", List.of(challenge)));
            case "challenge" -> Json.write(challenge);
            case "certificate" -> certificate;
            default ->
                Json.write(Map.of(
                        "status",
                        status,
                        "identifiers",
                        List.of(name),
                        "authorizations",
                        List.of(url("authorization")),
                        "finalize",
                        url("finalize"),
                        "certificate",
                        url("certificate")));
        };
    }

    private String answer(String step, String usual) {
        Spoiled how = spoiled.step().equals(step) ? spoiled : new Spoiled(step, 200, "");
        String problem = how.status() == 400 ? "badNonce" : how.status() == 429 ? "rateLimited" : "serverInternal";
        String body = how.status() == 200 || usual.isEmpty()
                ? usual
                : Json.write(Map.of("type", "urn:ietf:params:acme:error:" + problem));
        String type =
                how.status() != 200 ? "problem+json" : step.equals("certificate") ? "pem-certificate-chain" : "json";
        return how.status() == NO_ANSWER
                ? ""
                : String.join(
                        "\r\n",
                        "HTTP/1.1 " + how.status() + " Status",
                        "Date: Fri, 01 Jan 2027 00:00:00 GMT",
                        "Connection: close",
                        "Replay-Nonce: " + (step.equals("directory") ? "" : "abcd"),
                        "Retry-After: " + how.retryAfter(),
                        "Location: " + url(step.equals("account") ? step : "order"),
                        "Content-Type: " + (how.status() == 502 ? "text/html" : "application/" + type),
                        "Content-Length: " + body.length(),
                        "",
                        body);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
