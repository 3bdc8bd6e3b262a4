package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.PeerDirectory;
import org.kindling.client.http.RouteClient;
import org.kindling.client.http.internal.HttpTransport;
import org.kindling.peer.shell.api.request.RouteTable;

/** What a peer answers on each route that reads the ledger, and to the commands that show it. */
final class LedgerWalk {
    static final String NOT_YET = "not yet";

    private static final int UNAVAILABLE = 503;
    private static final List<String> COMMANDS = List.of(
            "treasury",
            "member list --json",
            "credit list",
            "dues list",
            "request list Anna",
            "order list Anna",
            "tab list ~/Anna.wallet",
            "partner list --json",
            "partner payments rowing",
            "child list",
            "file list --json",
            "network set",
            "wallet balance Anna",
            "wallet balance treasury",
            "wallet keys Anna",
            "wallet history Anna --json",
            "statement Anna --since 2020-01-01 --json");

    /** What a peer observes or holds itself, what depends on the time, and how members came in. */
    private static final Set<String> LEFT_OUT =
            Set.of(("contact voting carrier carries lastSeen lastContact problem absent"
                            + " finalityStalled storedBytes isWhole copies finalAt finalBefore"
                            + " height indexedTo depth cursor expiry expiresAt sizeBytes months proofHex"
                            + " origin invitation invitations joined namedIn allNamed")
                    .split(" ", -1));

    private static final Pattern TIME = Pattern.compile("20\\d\\d-\\d\\d-\\d\\d(T[\\d:.]+Z)?");
    private static final Pattern ID = Pattern.compile("kd1\\w+|\\b([0-9a-f]{8}|[0-9a-f]{40,})\\b");

    private LedgerWalk() {}

    /**
     * Asks all at once, because a peer lets a request wait before it says {@link #NOT_YET}.
     *
     * @param values for each {@code segment/{parameter}} of a path, and the query of a path that needs one
     */
    static Map<String, String> of(TestPeer peer, Map<String, String> values) throws Exception {
        Map<String, Callable<String>> questions = new TreeMap<>();
        for (Field field : PeerRoutes.class.getFields()) {
            ApiRoute<?, ?> route = (ApiRoute<?, ?>) field.get(null);
            if (RouteTable.readsLedger(route)) {
                String uri = route.path() + values.getOrDefault(route.path(), "");
                for (Map.Entry<String, String> value : values.entrySet()) {
                    if (!value.getValue().startsWith("?")) {
                        uri = uri.replace(value.getKey(), value.getKey().replaceAll("\\{.*}", value.getValue()));
                    }
                }
                assertThat(uri)
                        .as("a new route needs values for its parameters")
                        .doesNotContain("{");
                String filled = uri;
                questions.put(route.path(), () -> ask(peer, route, filled));
            }
        }
        COMMANDS.forEach(line -> questions.put(line, () -> run(peer, line)));
        return atOnce(questions);
    }

    /** The same without keys, addresses and ids, and without the order that follows from them. */
    static List<String> withoutIds(String answer) {
        return ID.matcher(answer)
                .replaceAll("#")
                .replaceAll(" +", " ")
                .lines()
                .sorted()
                .toList();
    }

    static <K, V> Map<K, V> atOnce(Map<K, Callable<V>> tasks) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            Iterator<Future<V>> done = threads.invokeAll(tasks.values()).iterator();
            Map<K, V> results = new LinkedHashMap<>();
            assertAll(tasks.keySet().stream()
                    .map(key -> () -> results.put(key, done.next().get())));
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    private static String ask(TestPeer peer, ApiRoute<?, ?> route, String uri) throws IOException {
        RouteClient.Location at = new PeerDirectory(peer.directory()).locate(/* needsToken= */ true);
        HttpTransport.Response answer = new HttpTransport(at.url(), at.token(), HttpTransport.Server.of("peer", ""))
                .send("GET", uri, new byte[0], Duration.ofMinutes(2));
        if (answer.status() == UNAVAILABLE) {
            return NOT_YET;
        }
        return answer.status() + "\n"
                + (route.mediaType().equals(ApiRoute.JSON) && !route.equals(PeerRoutes.FILE_SPACE)
                        ? ofLedger(new String(answer.body(), StandardCharsets.UTF_8))
                        : "");
    }

    private static String run(TestPeer peer, String line) throws IOException {
        CommandOutput output = peer.run(line);
        if (output.exitCode() == ExitCode.NOT_READY.code()) {
            return NOT_YET;
        }
        return line.endsWith("--json")
                ? ofLedger(output.text())
                : TIME.matcher(output.text()).replaceAll("TIME");
    }

    /** One line for each object, in a fixed order. */
    private static String ofLedger(String json) throws IOException {
        List<String> lines = new ArrayList<>();
        describe("", new ObjectMapper().readTree(TIME.matcher(json).replaceAll("TIME")), lines);
        return lines.stream().sorted().collect(Collectors.joining("\n"));
    }

    private static void describe(String path, JsonNode node, List<String> lines) {
        if (node.isArray()) {
            node.forEach(each -> describe(path, each, lines));
            return;
        }
        StringBuilder line = new StringBuilder(path + " " + node.asText());
        node.properties().stream()
                .filter(field -> !LEFT_OUT.contains(field.getKey()))
                .forEach(field -> {
                    if (field.getValue().isContainerNode()) {
                        describe(path + "/" + field.getKey(), field.getValue(), lines);
                    } else if (!field.getValue().asText().isEmpty()) {
                        line.append(' ').append(field);
                    }
                });
        lines.add(line.toString());
    }
}
