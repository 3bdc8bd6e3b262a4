package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.TrackerRoutes;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** The shipped rules and dashboard, with Debian's Prometheus. */
@Tag("interop")
final class MonitoringInteropIT {
    private static final String MONITORED = "--log-format json --metrics-listen ";

    @TempDir
    private Path directory;

    @Test
    void eachRuleFiresAsTestedAndLinksToItsRemedy() throws Exception {
        Path rules = Prometheus.SHIPPED.resolve("alerts.yaml");
        run("promtool check rules --lint-fatal " + rules
                + " && promtool test rules src/test/resources/alerts-test.yaml");
        String manual = Files.readString(Path.of("../../docs/monitoring.md"));
        String tested = Files.readString(Path.of("src/test/resources/alerts-test.yaml"));
        assertThat(Stream.of(Files.readString(rules).split("- alert: ")).skip(1))
                .isNotEmpty()
                .allSatisfy(rule -> {
                    String name = rule.substring(0, rule.indexOf('\n'));
                    assertThat(rule).contains("docs/monitoring.md#" + name.toLowerCase(Locale.ROOT) + "\n");
                    assertThat(manual).contains("\n### " + name + "\n");
                    assertThat(tested).contains(name);
                });
    }

    @Test
    void aValidatorThatRestartsWithoutItsKeyIsReportedWhileTheNetworkRests() throws Exception {
        List<String> targets =
                Stream.generate(() -> FreePort.place().toString()).limit(2).toList();
        String own = targets.get(1);
        try (TestNetwork club =
                        TestNetwork.found(directory, "zebra", "--profile private --validators 4 --slot 1s --idle 1h");
                Kindling host = Kindling.start(
                        directory,
                        ("host --data host --network zebra --validator zebra/validator-1.wallet"
                                        + " --listen 127.0.0.1:0 --tracker-listen 127.0.0.1:0 --json " + MONITORED
                                        + targets.get(0))
                                .split(" "))) {
            String entrance = "--network ~/zebra --tracker "
                    + host.ready().path("tracker").asText() + " ";
            String withKey = entrance + "--validator ~/zebra/validator-4.wallet " + MONITORED + own;
            TestPeer other = club.peer(2).start(entrance.strip());
            club.peer(3).start(entrance.strip());
            TestPeer fourth = club.peer("fourth").spawn(withKey);
            awaitReady(own);
            try (Prometheus prometheus = Prometheus.start(directory, List.of(), targets)) {
                prometheus.awaitHealthy();
                other.run("wallet send %s --notarize ~/zebra/network.spec --wait final", club.founder())
                        .ok();
                prometheus.assertDashboardHasData();
                other.await("the network rests", status -> status.path("rules").has("restsUntil"));
                prometheus.assertNothingHasFired();
                run("curl -sf " + own + "/metrics | promtool check metrics");
                assertThat(run("curl -sf " + targets.get(0) + "/metrics"))
                        .doesNotContain("zebra", club.spec().id().hex().substring(0, 8));
                assertThat(run("curl -sf " + host.ready().path("tracker").asText() + TrackerRoutes.ACTIVITY.path()))
                        .containsPattern("\"peerVersions\":\\[\\{\"version\":\"\\d");
                long height = other.height();

                fourth.kill();
                fourth.spawn(MONITORED + own);
                assertThat(run("curl -s " + own + "/readyz"))
                        .contains("validator-key-missing")
                        .doesNotContain("zebra");
                for (String alert : List.of("ValidatorMissing", "NoFailureTolerated", "ValidatorKeyMissing")) {
                    prometheus.awaitFiring("Kindling" + alert);
                }
                String key = club.key(club.validator(4)).substring(0, 8);
                prometheus.await("ALERTS{validator='" + key + "'}");
                assertThat(other.run("status").text()).contains("3 of 4 running, 1 missing; one more failure", key);
                assertThat(other.run("doctor --json").out()).contains("validators-missing", key);
                assertThat(other.height()).isEqualTo(height);

                fourth.kill();
                fourth.spawn(withKey);
                awaitReady(own);
                prometheus.awaitHealthy();
            }
            assertThat(host.story().lines())
                    .isNotEmpty()
                    .allSatisfy(line -> assertThat(new ObjectMapper()
                                    .readTree(line)
                                    .path("time")
                                    .asText())
                            .endsWith("Z"));
        }
    }

    private static void awaitReady(String target) throws Exception {
        Patience.until(
                target + " is ready", () -> run("curl -s " + target + "/readyz").contains("\"ready\""));
    }

    private static String run(String line) throws Exception {
        Process shell = new ProcessBuilder("bash", "-o", "pipefail", "-c", line)
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as("%s: %s", line, output).isZero();
        return output;
    }
}
