package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code kindling compare}: simulates networks of different designs and writes a report. */
final class CompareIT {
    private static final List<String> FILES =
            List.of("report.html", "timeline.svg", "timeline.png", "runs.csv", "table.tex");

    @TempDir
    private Path directory;

    @Test
    void theSameCommandWritesTheSameReport() throws Exception {
        Files.writeString(
                directory.resolve("plan.yaml"),
                "title: <b>Mine</b> & yours\nseconds: 10\nevents: [{at: 5, kill: servers}]\n");

        // Each JVM iterates over sets in another order.
        JsonNode result = Kindling.ask(directory, comparing("one"));
        InJvm.ask(directory, comparing("other"));

        assertThat(result.at("/designs/client-server/outageSeconds").asDouble()).isPositive();
        assertThat(result.at("/designs/hybrid/outageSeconds").asDouble()).isZero();
        assertThat(result.at("/best/hybrid").toString()).contains("acceptedPercent");
        for (String name : FILES) {
            assertThat(withoutVersion("other", name)).as(name).isEqualTo(withoutVersion("one", name));
        }
        assertThat(directory.resolve("one/report.html"))
                .content()
                .contains("<h1>&lt;b&gt;Mine&lt;/b&gt; &amp; yours</h1>", "Client-server", "kindling compare")
                .contains("<dt>Tracker only</dt>", "Longest time without finality")
                .doesNotContain("<script", "src=");
        assertThat(directory.resolve("one/runs.csv")).content().startsWith("design,seed,payments,failedPercent");
    }

    @Test
    @Tag("processes")
    @ExtendWith(InstalledPeers.class)
    void realProcessesAreMeasuredLikeSimulatedPeersInASplitAndWithALyingTracker() throws Exception {
        Files.writeString(directory.resolve("plan.yaml"), """
                seconds: 45
                events:
                  - {at: 1, split: 50%}
                  - {at: 5, spend: twice}
                  - {at: 8, restore: all}
                  - {at: 10, lie: tracker}
                  - {at: 11, newcomers: 1}
                  - {at: 43, kill: servers}
                """);

        JsonNode figures = InJvm.ask(
                        directory, "compare", "plan.yaml", "--calibrate", "--peers", "4", "--seeds", "1..1", "--json")
                .path("figures");

        for (String figure : List.of("failedPercent", "conflicts")) {
            assertThat(figures.path(figure).path("processes").asDouble(-1))
                    .as(figure)
                    .isZero();
            assertThat(figures.path(figure).path("remark").asText()).isEqualTo("agree");
        }
        assertThat(figures.at("/promptlyFinalPercent/processes").asDouble()).isPositive();
        assertThat(figures.at("/doubleSpendsAccepted/processes").asDouble()).isOne();
        assertThat(figures.at("/paymentsUndone/processes").asDouble()).isOne();
        assertThat(figures.at("/membersMisled/processes").asDouble()).isPositive();
    }

    @Test
    @Tag("processes")
    void aServerSendsACopyOfAFileToEachMemberAndPeersOneInAll() throws Exception {
        JsonNode result = InJvm.ask(directory, "compare", "one-file", "--peers", "4", "--seeds", "1..1", "--json");

        assertThat(result.at("/designs/client-server/originCopiesWith4").asDouble())
                .isEqualTo(3);
        assertThat(result.at("/designs/client-server/membersWithFileAfterServerHalfway")
                        .asDouble(-1))
                .isZero();
        assertThat(result.at("/designs/hybrid/originCopiesWith4").asDouble()).isBetween(1.0, 1.5);
        assertThat(result.at("/best/hybrid").toString()).contains("originCopiesWith4");
        assertThat(result.at("/best/client-server")).isEmpty();
        assertThat(FILES)
                .allSatisfy(name -> assertThat(directory.resolve("comparison").resolve(name))
                        .isNotEmptyFile());
        assertThat(directory.resolve("comparison/report.html"))
                .content()
                .contains("<h1>One file for all members</h1>", "the other pieces are lost", "<dt>Origin</dt>");
    }

    @Test
    void aFileIsNeitherCalibratedNorSentToMoreMembersThanFitIntoMemory() {
        assertThat(CommandOutput.by("compare", "one-file", "--calibrate").err()).contains("leave out --calibrate");
        assertThat(CommandOutput.by("compare", "one-file", "--peers", "51").err())
                .contains("it must be 4 to 50");
    }

    @Test
    void searchesAreReportedForEachDesignAndPhase() throws Exception {
        JsonNode result = InJvm.ask(directory, "compare", "search", "--peers", "20", "--seeds", "1..1", "--json");

        assertThat(result.at("/designs/client-server/rareHitPercentWith20ServerLost")
                        .asDouble(-1))
                .isZero();
        assertThat(result.at("/designs/structured/rareHitPercentWith20ServerLost")
                        .asDouble())
                .isEqualTo(100);
        assertThat(result.at("/designs/pure/rareMessagesWith20").asDouble()).isGreaterThan(300);
        assertThat(result.at("/best/client-server").toString()).contains("upkeepMessagesWith20");
        assertThat(directory.resolve("comparison/report.html"))
                .content()
                .contains("<dt>Flooding</dt>", "only exact keys", "80 % lost too</text>");
    }

    @Test
    void searchAndCensorsAreOnlySimulated() {
        for (String plan : List.of("search", "one-censor", "votes-withheld")) {
            assertThat(CommandOutput.by("compare", plan, "--calibrate").err()).contains("leave out --calibrate");
        }
        assertThat(CommandOutput.by("compare", "search", "--peers", "19").err()).contains("it must be 20 to");
    }

    /** One character for each byte. Only a packaged command knows its version. */
    private String withoutVersion(String out, String name) throws IOException {
        return Files.readString(directory.resolve(out).resolve(name), StandardCharsets.ISO_8859_1)
                .replaceFirst(", kindling [^<]*\\. Bars are", "");
    }

    private String[] comparing(String out) {
        String plan = directory.resolve("plan.yaml").toString();
        return new String[] {"compare", plan, "--peers", "4", "--seeds", "1..2", "--out", out, "--json"};
    }
}
