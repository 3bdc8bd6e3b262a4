package org.kindling.cli.release;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.cli.CommandOutput;
import org.kindling.tracker.Patience;

/**
 * Runs commands, sends requests and notes the shape of each result: exit code or status, and the fields with their
 * types. Words such as {@code {data}} in a command or request stand for values that were {@linkplain #let named}.
 */
final class Observer {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern VARIABLE = Pattern.compile("[{]([a-z-]+)[}]");
    private static final Pattern METRIC = Pattern.compile("# TYPE (kindling\\w+) (\\w+)");
    private static final Pattern LABELLED = Pattern.compile("(kindling\\w+)[{](.*)[}] .*");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

    /** Fields that depend on the moment, or on how busy the machine is. */
    private static final Pattern PASSING = Pattern.compile(".*\\.(nextTry|pingMillis|backing|finalAt|finalBefore|load"
            + "|trackerLastNeeded|lastTried|cause|remedy|delay|waysBack|lastLinked|waitsFor|holders\\[]"
            + "|samples\\[]\\.transactions|validator\\.(reason|until))");

    final Surface answers = new Surface();
    final Surface outputs = new Surface();
    final Surface metrics = new Surface();

    /** The messages of commands and requests that failed unexpectedly. */
    final StringBuilder failures = new StringBuilder();

    private final Set<String> tried = new TreeSet<>();
    private final Map<String, String> values = new HashMap<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Surface promised;

    /** None after the first result that stays incomplete, so that it is reported soon. */
    private Duration patience = Duration.ofSeconds(45);

    /** @param promised what only reads is repeated until it has shown this */
    Observer(Surface promised) {
        this.promised = promised;
    }

    void let(String name, Object value) {
        values.put(name, value instanceof JsonNode node ? node.asText() : value.toString());
    }

    /** The steps that have never succeeded, and of which a description would therefore promise nothing. */
    List<String> unobserved() {
        return tried.stream()
                .filter(step -> outputs.of(step).isEmpty() && answers.of(step).isEmpty())
                .toList();
    }

    String filled(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), "none")));
    }

    private CommandOutput execute(String line) {
        return CommandOutput.by(List.of((line + " --json").split(" ", -1)).stream()
                .map(this::filled)
                .toArray(String[]::new));
    }

    /** Runs a command that changes something. */
    JsonNode run(String line) {
        tried.add(line);
        CommandOutput output = execute(line);
        if (output.exitCode() != 0) {
            failures.append(line)
                    .append(": ")
                    .append(output.err().lines().findFirst().orElse(""))
                    .append('\n');
            return MissingNode.getInstance();
        }
        return printed(line, parsed(output.out()));
    }

    JsonNode printed(String line, JsonNode json) {
        outputs.add(line, "exit code 0");
        addFields(outputs, line, "", json);
        return json;
    }

    /** Runs a command that only reads. */
    void show(String line) throws IOException {
        repeat(outputs, line, () -> run(line));
    }

    void fail(String line) {
        CommandOutput output = execute(line);
        outputs.add(line, "exit code " + output.exitCode());
        String last = output.err().lines().reduce("", (earlier, later) -> later);
        addProblem(outputs, line, parsed(last));
    }

    /** @param request method, URL and possibly a body, separated by spaces */
    HttpResponse<String> exchange(String request, String token) throws IOException {
        String[] parts = filled(request).split(" ", 3);
        HttpRequest built = HttpRequest.newBuilder(URI.create(parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(parts.length > 2 ? parts[2] : ""))
                .header("Authorization", "Bearer " + filled(token))
                .header("Content-Type", "application/json")
                .timeout(Duration.ofMinutes(1))
                .build();
        try {
            return http.send(built, HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    JsonNode send(String request, String token) throws IOException {
        tried.add(request);
        HttpResponse<String> response = exchange(request, token);
        if (response.statusCode() / 100 != 2) {
            failures.append(request).append(": ").append(response.body()).append('\n');
            return MissingNode.getInstance();
        }
        answers.add(request, "HTTP " + response.statusCode());
        JsonNode json = parsed(response.body());
        addFields(answers, request, "", json);
        return json;
    }

    void get(String url, String token) throws IOException {
        repeat(answers, "GET " + url, () -> send("GET " + url, token));
    }

    void refused(String request, String token) throws IOException {
        HttpResponse<String> response = exchange(request, token);
        answers.add(request, "HTTP " + response.statusCode());
        addProblem(answers, request, parsed(response.body()));
    }

    void scrape(String url) throws IOException {
        repeat(
                metrics,
                url,
                () -> exchange("GET " + url, "none").body().lines().forEach(line -> {
                    Matcher metric = METRIC.matcher(line);
                    Matcher labelled = LABELLED.matcher(line);
                    if (metric.matches()) {
                        metrics.add(url, metric.group(1) + ": " + metric.group(2));
                    } else if (labelled.matches()) {
                        LABEL.matcher(labelled.group(2))
                                .results()
                                .forEach(label -> metrics.add(url, labelled.group(1) + "{" + label.group(1) + "}"));
                    }
                }));
    }

    private interface Reading {
        void take() throws IOException;
    }

    private void repeat(Surface seen, String subject, Reading reading) throws IOException {
        Instant start = Instant.now();
        int reported = failures.length();
        Patience.until(subject, () -> {
            failures.setLength(reported);
            reading.take();
            return seen.of(subject).containsAll(promised.of(subject))
                    || Instant.now().isAfter(start.plus(patience));
        });
        if (!seen.of(subject).containsAll(promised.of(subject))) {
            patience = Duration.ZERO;
        }
    }

    static JsonNode parsed(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException notJson) {
            return MissingNode.getInstance();
        }
    }

    private static void addProblem(Surface surface, String subject, JsonNode problem) {
        addFields(surface, subject, "", problem);
        for (String code : List.of("type", "fault", "reason", "error")) {
            if (problem.has(code)) {
                surface.add(subject, "." + code + " = " + problem.path(code).asText());
            }
        }
    }

    private static void addFields(Surface surface, String subject, String path, JsonNode value) {
        if (PASSING.matcher(path).matches() || value.isNull()) {
            return;
        }
        if (!path.isEmpty() && !value.isObject()) {
            surface.add(subject, path + ": " + value.getNodeType().name().toLowerCase(Locale.ROOT));
        }
        if (value.isArray()) {
            value.forEach(element -> addFields(surface, subject, path + "[]", element));
        }
        value.properties().forEach(field -> addFields(surface, subject, path + "." + field.getKey(), field.getValue()));
    }
}
