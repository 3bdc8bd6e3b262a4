package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;
import org.shredzone.acme4j.toolbox.JSON;

/** A real Prometheus with the shipped rules. It scrapes every two seconds, and each alert waits only ten. */
public final class Prometheus implements AutoCloseable {
    static final Path SHIPPED = Path.of("../package/monitoring");

    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<String> through;
    private final int targets;
    private final String address = "127.0.0.1:" + FreePort.take();
    private final Process process;

    private Prometheus(Path home, List<String> through, int targets) throws IOException {
        this.through = through;
        this.targets = targets;
        this.process = command(
                        "prometheus",
                        "--config.file=prometheus.yaml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=" + address)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
    }

    /**
     * @param through the words before each command, such as {@code ip netns exec NAME}
     * @param targets each as HOST:PORT
     */
    public static Prometheus start(Path directory, List<String> through, List<String> targets) throws IOException {
        Path home = Files.createTempDirectory(directory, "prometheus");
        Files.writeString(
                home.resolve("alerts.yaml"),
                Files.readString(SHIPPED.resolve("alerts.yaml")).replaceAll(" for: \\w+", " for: 10s"));
        Files.writeString(home.resolve("prometheus.yaml"), """
                global: {scrape_interval: 2s, evaluation_interval: 1s}
                rule_files: [alerts.yaml]
                scrape_configs: [{job_name: any, static_configs: [{targets: %s}]}]
                """.formatted(JSON.writeValueAsString(targets)));
        return new Prometheus(home, through, targets.size());
    }

    private ProcessBuilder command(String... words) {
        return new ProcessBuilder(
                Stream.concat(through.stream(), Stream.of(words)).toList());
    }

    /** The present series of an expression. */
    public JsonNode query(String expression) throws IOException {
        Process curl = command(
                        "curl",
                        "--silent",
                        "--fail",
                        "--noproxy",
                        "*",
                        "--max-time",
                        "30",
                        "--retry",
                        "60",
                        "--retry-delay",
                        "1",
                        "--retry-connrefused",
                        "--data-urlencode",
                        "query=" + expression,
                        "http://" + address + "/api/v1/query")
                .start();
        JsonNode answer = JSON.readTree(curl.getInputStream());
        assertThat(answer.path("status").asText()).as(expression).isEqualTo("success");
        return answer.path("data").path("result");
    }

    /** Waits until the expression has a series. */
    public void await(String expression) throws IOException {
        Patience.until("Prometheus has " + expression, () -> !query(expression).isEmpty());
    }

    /** Waits until all targets answer, each peer knows that all validators run, and no alert fires or is pending. */
    public void awaitHealthy() throws IOException {
        await("count(count_over_time(kindling_build_info[1m]) > 2 and on (instance) up == 1) == " + targets
                + " unless on () kindling_validator_missing != 0 unless on () ALERTS");
    }

    public void awaitFiring(String alert) throws IOException {
        await("ALERTS{alertstate='firing',alertname='" + alert + "'}");
    }

    /** The names of all alerts that have fired since the start. */
    public List<String> fired() throws IOException {
        return query("count by (alertname) (count_over_time(ALERTS{alertstate='firing'}[1d]))")
                .findValuesAsText("alertname");
    }

    public void assertNothingHasFired() throws IOException {
        assertThat(fired()).as("alerts that have fired").isEmpty();
    }

    /** Needs a tracker among the targets, and a payment after {@link #awaitHealthy}: NaN does not count as data. */
    public void assertDashboardHasData() throws IOException {
        List<String> queries =
                JSON.readTree(SHIPPED.resolve("dashboard.json").toFile()).findValuesAsText("expr");
        assertThat(queries).isNotEmpty();
        for (String query : queries) {
            await("(" + query.replace("$job", "any").replace("$__rate_interval", "10m") + ") > -Inf");
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
