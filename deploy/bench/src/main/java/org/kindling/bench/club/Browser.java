package org.kindling.bench.club;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.PeerProcess;
import org.kindling.localnet.process.StartFailed;
import org.kindling.protocol.internal.Resources;

/** Headless Chromium with an empty profile, in which {@code member.js} uses the wallet; driven by its DevTools port. */
final class Browser implements AutoCloseable {
    private static final Duration START_MAX = Duration.ofMinutes(2);
    private static final Duration ANSWER_MAX = Duration.ofMinutes(10);
    private static final String PORT_FILE = "DevToolsActivePort";

    /** It opens only the page of this program, so it needs no sandbox, which root and containers cannot have. */
    private static final List<String> OPTIONS = List.of(
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-background-networking",
            "--disable-component-update",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
            "--accept-lang=en",
            "--window-size=390,844",
            "--remote-debugging-port=0");

    private final Process process;
    private final WebSocket page;
    private final BlockingQueue<String> messages;
    private long calls;

    /**
     * @param seconds until the screen is drawn and the last request is answered
     * @param bytes of the answers to its requests
     * @param failure what the page says instead of showing the screen
     */
    record Visit(double seconds, long requests, long bytes, Optional<String> failure) {}

    private record Call(long id, String method, Map<String, Object> params) {}

    private record Reply(Optional<Long> id, Optional<Outcome> result) {}

    private record Outcome(Optional<Value> result, Optional<Thrown> exceptionDetails) {}

    private record Value(Optional<String> value, Optional<String> description) {}

    private record Thrown(String text) {}

    private record Tab(String webSocketDebuggerUrl) {}

    private Browser(Process process, WebSocket page, BlockingQueue<String> messages) {
        this.process = process;
        this.page = page;
        this.messages = messages;
    }

    /** @param profile a new directory */
    static Browser start(String program, Path profile) throws IOException {
        List<String> command = new ArrayList<>(List.of(program, "--user-data-dir=" + profile));
        command.addAll(OPTIONS);
        Path log = Files.createDirectories(profile).resolve("browser.log");
        Process process = Leftovers.start(
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()));
        try {
            Path ports = profile.resolve(PORT_FILE);
            Await.until("the browser", START_MAX, () -> ports.toFile().length() > 0 || !process.isAlive());
            if (!process.isAlive()) {
                throw new StartFailed("'" + program + "' did not start; --browser must name Chromium or Chrome"
                        + " (Debian: apt-get install chromium). It said: "
                        + Files.readString(log).strip());
            }
            BlockingQueue<String> messages = new LinkedBlockingQueue<>();
            Browser browser =
                    new Browser(process, newTab(Files.readAllLines(ports).get(0), messages), messages);
            browser.call("Page.enable", Map.of());
            browser.call(
                    "Page.addScriptToEvaluateOnNewDocument",
                    Map.of("source", Resources.text(Browser.class, "member.js")));
            return browser;
        } catch (IOException | RuntimeException e) {
            process.destroy();
            throw e;
        }
    }

    private static WebSocket newTab(String port, BlockingQueue<String> messages) throws IOException {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/new"))
                .PUT(HttpRequest.BodyPublishers.noBody())
                .timeout(START_MAX)
                .build();
        Tab tab = read(
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                        .join()
                        .body(),
                Tab.class);
        WebSocket.Listener listener = new WebSocket.Listener() {
            private final StringBuilder message = new StringBuilder();

            @Override
            public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
                message.append(part);
                if (isLast) {
                    messages.add(message.toString());
                    message.setLength(0);
                }
                socket.request(1);
                return null;
            }
        };
        return http.newWebSocketBuilder()
                .buildAsync(URI.create(tab.webSocketDebuggerUrl()), listener)
                .join();
    }

    /** Forgets all wallets and files of the page, and then enters these words. */
    void restore(String origin, String words) throws IOException {
        leave();
        call("Storage.clearDataForOrigin", Map.of("origin", origin, "storageTypes", "all"));
        call("Page.navigate", Map.of("url", origin));
        evaluate("import('/wallet/creation.js').then(page => page.restoreHere(" + Json.write(words) + "))");
        leave();
    }

    /** Closes the page. */
    void leave() throws IOException {
        call("Page.navigate", Map.of("url", "about:blank"));
    }

    /** Opens the page, and goes as far as the confirmation of a payment. */
    Visit prepareToPay(String origin) throws IOException {
        call("Page.navigate", Map.of("url", origin));
        return read(evaluate("member.readyToPay()"), Visit.class);
    }

    Visit open(String origin) throws IOException {
        call("Page.navigate", Map.of("url", origin));
        return read(evaluate("member.opened()"), Visit.class);
    }

    /**
     * Taps these buttons of the first screen and those that follow, and waits for the screen with this title.
     *
     * @param year to choose if the page asks for one; 0 where it never does
     */
    Visit visit(List<String> labels, String title, int year) throws IOException {
        return read(
                evaluate("member.visit(" + Json.write(labels) + ", " + Json.write(title) + ", " + year + ")"),
                Visit.class);
    }

    private String evaluate(String expression) throws IOException {
        Outcome outcome = call("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true));
        if (outcome.exceptionDetails().isPresent()) {
            throw new IOException("the wallet has failed: "
                    + outcome.result()
                            .flatMap(Value::description)
                            .orElse(outcome.exceptionDetails().get().text()));
        }
        return outcome.result().flatMap(Value::value).orElseThrow();
    }

    private Outcome call(String method, Map<String, Object> parameters) throws IOException {
        page.sendText(Json.write(new Call(++calls, method, parameters)), true).join();
        try {
            while (true) {
                String message = messages.poll(ANSWER_MAX.toSeconds(), TimeUnit.SECONDS);
                if (message == null) {
                    throw new IOException("the browser has not finished " + method + " in time");
                }
                Reply reply = read(message, Reply.class);
                if (reply.id().equals(Optional.of(calls))) {
                    return reply.result().orElseThrow(() -> new IOException("the browser has refused: " + message));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailed("interrupted while waiting for the browser", e);
        }
    }

    private static <T> T read(String text, Class<T> type) throws IOException {
        try {
            return Json.read(text, type);
        } catch (MalformedJsonException e) {
            throw new IOException("the browser's answer cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        page.abort();
        new PeerProcess(process).close();
    }
}
