package org.kindling.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/**
 * Debian's Firefox or WebKit with an empty profile, driven by the commands of W3C WebDriver, behind a
 * {@link LoopbackProxy}.
 *
 * <p>Rationale: Playwright drives only its own builds of Firefox and WebKit. Selenium needs geckodriver, which Debian
 * lacks; Firefox itself takes the same commands over Marionette.
 */
final class DrivenBrowser implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration ANSWER = Duration.ofMinutes(2);
    private static final String ELEMENT = "element-6066-11e4-a52e-4f735466cecf";
    private static final String FIREFOX_PREFERENCES = """
            user_pref("marionette.port", %d);
            user_pref("network.proxy.type", 1);
            user_pref("network.proxy.socks", "127.0.0.1");
            user_pref("network.proxy.socks_port", %d);
            user_pref("network.proxy.socks5_remote_dns", true);
            user_pref("network.proxy.allow_bypass", false);
            user_pref("network.proxy.failover_direct", false);
            user_pref("network.dns.disabled", true);
            user_pref("network.notify.changed", false);
            user_pref("fission.autostart", false);
            user_pref("dom.ipc.processPrelaunch.enabled", false);
            user_pref("layout.frame_rate", 10);
            user_pref("network.trr.mode", 5);
            user_pref("dom.security.https_first", false);
            """;

    private final LoopbackProxy proxy = new LoopbackProxy();
    private final List<Process> processes = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private final int port = FreePort.take();
    private final Path home;
    private Channel channel;

    enum Engine {
        FIREFOX,
        WEBKIT
    }

    /** A command, by its path within a session and by its name in Marionette. */
    private enum Command {
        NAVIGATE("url", "Navigate"),
        EVALUATE("execute/sync", "ExecuteScript"),
        FIND("element", "FindElement"),
        CLICK("element/%s/click", "ElementClick"),
        TYPE("element/%s/value", "ElementSendKeys");

        private final String path;
        private final String marionette;

        Command(String path, String marionette) {
            this.path = path;
            this.marionette = marionette;
        }
    }

    private interface Channel {
        /** The value of the answer, which has the field {@code error} after a failure. */
        JsonNode send(Command command, Map<String, ?> parameters) throws IOException;
    }

    /** @param home an empty directory, for the profile and the logs */
    DrivenBrowser(Path home) throws IOException {
        this.home = home;
        environment.putAll(Map.of(
                "PATH", "/usr/bin:/bin",
                "HOME", home.toString(),
                "TMPDIR", home.toString(),
                "LANG", "C.UTF-8",
                "DBUS_SESSION_BUS_ADDRESS", "disabled:"));
    }

    void start(Engine engine) throws IOException {
        String proxyUrl = "socks5://127.0.0.1:" + proxy.port();
        channel = switch (engine) {
            case FIREFOX -> {
                Path profile = Files.createDirectory(home.resolve("profile"));
                Files.writeString(profile.resolve("user.js"), FIREFOX_PREFERENCES.formatted(port, proxy.port()));
                run("firefox-esr", "--headless", "--marionette", "--no-remote", "--profile", profile.toString());
                yield overMarionette();
            }
            case WEBKIT -> {
                // It has no headless mode. Xvfb prints the number of a free display once that is ready.
                Process screen = run("Xvfb", "-displayfd", "1", "-nolisten", "tcp");
                environment.put("DISPLAY", ":" + screen.inputReader().readLine());
                environment.put("WEBKIT_DISABLE_COMPOSITING_MODE", "1");
                run("WebKitWebDriver", "--port=" + port);
                yield overHttp(Map.of(
                        "webkitgtk:browserOptions", Map.of("args", List.of("--automation", "--proxy=" + proxyUrl))));
            }
        };
    }

    void navigate(String url) throws IOException {
        checked(channel.send(Command.NAVIGATE, Map.of("url", url)));
    }

    JsonNode evaluate(String expression) throws IOException {
        return checked(channel.send(Command.EVALUATE, Map.of("script", "return " + expression, "args", List.of())));
    }

    void await(String xpath) throws IOException {
        until(xpath, () -> find(xpath).has(ELEMENT));
    }

    void click(String xpath) throws IOException {
        act(xpath, Command.CLICK, "");
    }

    void type(String xpath, String keys) throws IOException {
        act(xpath, Command.TYPE, keys);
    }

    /** Waits for the element, and looks for it again if the page has replaced it meanwhile. */
    private void act(String xpath, Command command, String keys) throws IOException {
        until(xpath, () -> {
            JsonNode found = find(xpath);
            if (!found.has(ELEMENT)) {
                return false;
            }
            JsonNode result =
                    channel.send(command, Map.of("id", found.get(ELEMENT).asText(), "text", keys));
            if (result.path("error").asText().equals("stale element reference")) {
                return false;
            }
            checked(result);
            return true;
        });
    }

    private JsonNode find(String xpath) throws IOException {
        return channel.send(Command.FIND, Map.of("using", "xpath", "value", xpath));
    }

    private void until(String what, Patience.Condition<IOException> condition) throws IOException {
        try {
            Patience.until(what, condition);
        } catch (AssertionError late) {
            throw new AssertionError(late.getMessage() + " in: " + evaluate("document.body.innerText"), late);
        }
    }

    private static JsonNode checked(JsonNode value) throws IOException {
        if (value.has("error")) {
            throw new IOException("the browser refuses a command: " + value);
        }
        return value;
    }

    private Process run(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectError(home.resolve(command[0] + ".log").toFile());
        if (!command[0].equals("Xvfb")) {
            builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        }
        builder.environment().clear();
        builder.environment().putAll(environment);
        processes.add(0, builder.start());
        return processes.get(0);
    }

    private Socket connect() throws IOException {
        List<Socket> connected = new ArrayList<>();
        Patience.until("the driver listens", () -> {
            try {
                return connected.add(new Socket(InetAddress.getLoopbackAddress(), port));
            } catch (ConnectException starting) {
                return false;
            }
        });
        return connected.get(0);
    }

    private Channel overHttp(Map<String, ?> capabilities) throws IOException {
        connect().close();
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        String session = checked(post(client, "", Map.of("capabilities", Map.of("alwaysMatch", capabilities))))
                .get("sessionId")
                .asText();
        return (command, parameters) ->
                post(client, "/" + session + "/" + command.path.formatted(parameters.get("id")), parameters);
    }

    private JsonNode post(HttpClient client, String path, Map<String, ?> body) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/session" + path))
                .timeout(ANSWER)
                .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                .build();
        try {
            return JSON.readTree(client.send(request, HttpResponse.BodyHandlers.ofByteArray())
                            .body())
                    .path("value");
        } catch (InterruptedException stop) {
            throw new InterruptedIOException(stop.toString());
        }
    }

    private Channel overMarionette() throws IOException {
        Socket socket = connect();
        socket.setSoTimeout((int) ANSWER.toMillis());
        readPacket(socket);
        checked(exchange(socket, "NewSession", Map.of()));
        return (command, parameters) -> exchange(socket, command.marionette, parameters);
    }

    /** A command is {@code [0, id, name, parameters]}, and its answer {@code [1, id, error, result]}. */
    private static JsonNode exchange(Socket socket, String name, Map<String, ?> parameters) throws IOException {
        byte[] packet = JSON.writeValueAsBytes(List.of(0, 1, "WebDriver:" + name, parameters));
        socket.getOutputStream().write((packet.length + ":").getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().write(packet);
        JsonNode answer = readPacket(socket);
        return answer.get(2).isNull() ? answer.get(3).path("value") : answer.get(2);
    }

    /** Its length in decimal digits, a colon, and JSON. */
    private static JsonNode readPacket(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = 0;
        for (int digit = in.readByte(); digit != ':'; digit = in.readByte()) {
            length = 10 * length + digit - '0';
        }
        return JSON.readTree(in.readNBytes(length));
    }

    @Override
    public void close() throws IOException {
        for (Process process : processes) {
            List<ProcessHandle> family = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList();
            family.forEach(ProcessHandle::destroy);
            process.onExit().join();
            family.forEach(ProcessHandle::destroyForcibly);
        }
        proxy.close();
    }
}
