package org.kindling.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.kindling.tracker.Patience;

/** Reads JSON inside a network namespace, which is much cheaper than a {@code kindling} command there. */
final class Curl {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Curl() {}

    /**
     * The JSON at this URL, or a missing node if the request fails.
     *
     * @param on the command prefix of a machine
     */
    static JsonNode get(List<String> on, String url) throws IOException, InterruptedException {
        Process curl =
                new ProcessBuilder(Namespaces.concat(on, "curl", "-sfg", "--noproxy", "*", "-m", "30", url)).start();
        byte[] body = curl.getInputStream().readAllBytes();
        return curl.waitFor() == 0 ? JSON.readTree(body) : MissingNode.getInstance();
    }

    /** {@link #get} of a route, such as {@code /v1/status}, of the peer with this data directory. */
    static JsonNode api(List<String> on, Path data, String route) throws IOException, InterruptedException {
        Path url = data.resolve("api.url");
        return Files.exists(url) ? get(on, Files.readString(url).strip() + route) : MissingNode.getInstance();
    }

    /** Waits for an answer of {@link #api} that meets the condition, and returns it. */
    static JsonNode await(List<String> on, Path data, String route, Predicate<JsonNode> condition) throws Exception {
        JsonNode[] last = {MissingNode.getInstance()};
        try {
            Patience.until("the expected " + route + " of " + data, () -> {
                last[0] = api(on, data, route);
                return !last[0].isMissingNode() && condition.test(last[0]);
            });
        } catch (AssertionError late) {
            throw new AssertionError(late.getMessage() + "; the last answer was: " + last[0], late);
        }
        return last[0];
    }

    /** Waits until this transaction is final at the peer. */
    static void awaitFinal(List<String> on, Path data, String id) throws Exception {
        await(
                on,
                data,
                "/v1/txs/" + id,
                transaction -> transaction.path("status").asText().equals("final"));
    }

    /** Waits until the peer has one link, and that to this address. */
    static void awaitOnlyLink(List<String> on, Path data, String address) throws Exception {
        await(
                on,
                data,
                "/v1/peers",
                answer -> answer.path("peers").size() == 1
                        && answer.at("/peers/0/remote").asText().startsWith(address + ":"));
    }
}
