package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.ExitCode;
import org.kindling.tracker.Patience;

/** {@code kindling demo}: every figure of its result is as promised. */
final class DemoIT {
    private static final String[] FIELDS = {
        "peers",
        "joinedWithTracker",
        "trackerKilledAtHeight",
        "joinedWithoutTracker",
        "restartedFromDisk",
        "heightAtEnd",
        "finalWhenTrackerWasKilled",
        "finalAtEnd",
        "transactionsSubmitted",
        "transactionsOnEveryPeer",
        "transactionsFinal",
        "distinctTips",
        "distinctStateRoots",
        "trackerCallsNeededAfterKill",
        "residentMiBPerPeer",
        "verdict"
    };

    @TempDir
    private Path directory;

    @Test
    void theTrackerIsKilledAndNothingStops() throws Exception {
        Kindling.Said said = InJvm.run(directory, "demo", "--peers", "4", "--duration", "6s", "--json");

        assertThat(said.exitCode()).as(said.err() + said.out()).isZero();
        assertThat(said.err()).contains("the tracker is killed at height", "is back from its own disk");
        assertTold(said.json(), 4);
        assertThat(said.json().path("joinedWithTracker").asInt()).isEqualTo(4);
        assertThat(said.json().path("heightAtEnd").asLong())
                .isGreaterThan(said.json().path("trackerKilledAtHeight").asLong());
    }

    @Test
    @Tag("processes")
    void withoutATrackerAtAnyTimeItIsTheSameStory() throws Exception {
        Kindling.Said said = InJvm.run(
                directory, "demo", "--peers", "3", "--duration", "3s", "--seed", "2", "--mode", "pure", "--json");

        assertThat(said.exitCode()).as(said.err() + said.out()).isZero();
        assertThat(said.err()).contains("no tracker").doesNotContain("tracker at http");
        assertTold(said.json(), 3);
        assertThat(said.json().path("joinedWithTracker").asInt()).isZero();
        assertThat(said.json().path("trackerKilledAtHeight").isNull()).isTrue();
    }

    @Test
    @Tag("long")
    void fiftyPeersRunOnASmallMachine() throws Exception {
        Kindling.Said said = Kindling.run(directory, "demo", "--peers", "50", "--json");

        assertThat(said.exitCode()).as(said.err() + said.out()).isZero();
        assertTold(said.json(), 50);
        assertThat(said.json().path("joinedWithTracker").asInt()).isEqualTo(50);
        assertThat(said.json().path("transactionsFinal").asInt())
                .isEqualTo(said.json().path("transactionsSubmitted").asInt());
    }

    @Test
    void aMistypedLengthLeavesNothingBehind() throws Exception {
        Path temporary = Files.createDirectory(directory.resolve("tmp"));
        Map<String, String> environment = Map.of("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + temporary);

        Kindling.Said said = Kindling.start(directory, environment, "demo", "--duration", "-5s")
                .end();

        assertThat(said.exitCode()).as(said.err()).isEqualTo(ExitCode.USAGE.code());
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void ctrlCTakesEverythingDownAndAway() throws Exception {
        try (Kindling demo = Kindling.start(directory, "demo", "--peers", "3", "--duration", "10m", "--json")) {
            Patience.until("payments flow", () -> demo.story().contains("peers have joined"));
            Matcher data = Pattern.compile("data +(/\\S+)").matcher(demo.story());
            assertThat(data.find()).isTrue();
            assertThat(Path.of(data.group(1))).isDirectory();

            Kindling.Said said = demo.interrupt();

            assertThat(said.exitCode()).as(said.err()).isEqualTo(ExitCode.FAILED.code());
            assertThat(said.err()).contains("broke off: interrupted").doesNotContain("\tat ");
            assertThat(Path.of(data.group(1))).doesNotExist();
        }
    }

    private static void assertTold(JsonNode outcome, int peers) {
        assertThat(outcome.fieldNames()).toIterable().containsExactly(FIELDS);
        assertThat(outcome.path("verdict").asText()).isEqualTo("ok");
        assertThat(outcome.path("peers").asInt()).isEqualTo(peers);
        assertThat(outcome.path("joinedWithoutTracker").asInt()).isEqualTo(3);
        assertThat(outcome.path("restartedFromDisk").asBoolean()).isTrue();
        assertThat(outcome.path("distinctTips").asInt()).isEqualTo(1);
        assertThat(outcome.path("distinctStateRoots").asInt()).isEqualTo(1);
        assertThat(outcome.path("trackerCallsNeededAfterKill").asInt()).isZero();
        assertThat(outcome.path("transactionsSubmitted").asInt()).isPositive();
        assertThat(outcome.path("transactionsOnEveryPeer").asInt())
                .isEqualTo(outcome.path("transactionsSubmitted").asInt());
    }
}
