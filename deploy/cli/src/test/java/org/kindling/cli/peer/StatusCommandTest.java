package org.kindling.cli.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.CannedResponses;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.SampleJson;
import org.kindling.cli.support.ExitCode;

/** Output of {@code kindling status}, and the conditions of {@code --ready}. */
final class StatusCommandTest {
    private static final String TRACKER = "{\"kind\":\"tracker\",\"name\":\"http://t\",\"state\":\"silent\"}";
    private static final String BOOK = "{\"kind\":\"address-book\",\"name\":\"remembered peers\",\"state\":\"empty\"}";

    @Test
    void ageOfTheNewestBlockAndMiningAreShown() throws Exception {
        try (CannedResponses peer = peer(1, 3, BOOK)) {
            assertThat(status(peer).out())
                    .containsPattern("newest +block [5-9] min old")
                    .containsPattern("producer +yes");
        }
    }

    @Test
    void finalityIsShown() throws Exception {
        try (CannedResponses off = peer(1, 3, BOOK, "off");
                CannedResponses works = peer(1, 3, BOOK, "works");
                CannedResponses stalled = peer(1, 3, BOOK, "stalled")) {
            assertThat(status(off).out()).containsPattern("final +none, this network has no validators");
            assertThat(status(works).out())
                    .containsPattern("final +8  (ab){32}\n")
                    .doesNotContain("it is works");
            assertThat(status(stalled).out()).contains("stalled: it is stalled");
        }
    }

    @Test
    void peerWithASourceNeedsALinkToBeReady() throws Exception {
        try (CannedResponses tracked = peer(0, 0, TRACKER);
                CannedResponses knowing = peer(0, 2, BOOK);
                CannedResponses linked = peer(1, 2, TRACKER)) {
            for (CannedResponses withoutLinks : List.of(tracked, knowing)) {
                CommandOutput output = status(withoutLinks, "--ready", "--timeout", "0");

                assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.NOT_READY.code());
                assertThat(output.err()).contains("timed out after 0 s", "0 of 1 link;");
            }
            assertThat(status(linked, "--ready", "--timeout", "0").exitCode()).isZero();
        }
    }

    @Test
    void peerWithoutSourcesNeedsNoLink() throws Exception {
        try (CannedResponses first = peer(0, 0, BOOK)) {
            assertThat(status(first, "--ready", "--timeout", "0").exitCode()).isZero();
        }
    }

    @Test
    void waitsForTheRequestedNumberOfLinks() throws Exception {
        try (CannedResponses tracked = peer(0, 0, TRACKER);
                CannedResponses linked = peer(1, 2, TRACKER)) {
            assertThat(status(tracked, "--ready", "--links", "0", "--timeout", "0")
                            .exitCode())
                    .isZero();
            assertThat(status(linked, "--ready", "--links", "2", "--timeout", "0")
                            .err())
                    .contains("1 of 2 links;");
        }
    }

    private static CommandOutput status(CannedResponses peer, String... more) {
        List<String> line = new ArrayList<>(List.of("status", "--api", peer.url()));
        line.addAll(Arrays.asList(more));
        return CommandOutput.by(line.toArray(String[]::new));
    }

    private static CannedResponses peer(int links, int known, String source) throws Exception {
        return peer(links, known, source, "off");
    }

    private static CannedResponses peer(int links, int known, String source, String finality) throws Exception {
        Map<String, String> answers = new LinkedHashMap<>();
        answers.put("/readyz", "{\"status\":\"ready\"}");
        answers.put(
                "/v1/status",
                SampleJson.text(
                        "{\"links\":" + links + ",\"mining\":true,\"head\":{\"height\":9,\"time\":\""
                                + Instant.now().minusSeconds(400) + "\"},\"finality\":{\"state\":\"" + finality
                                + "\",\"words\":\"it is " + finality
                                + "\",\"final\":{\"height\":8,\"block\":\"" + "ab".repeat(32)
                                + "\"}},\"sync\":{\"caughtUp\":true},\"discovery\":{\"known\":"
                                + known + ",\"sources\":[" + source + "]}}",
                        StatusAnswer.class));
        return new CannedResponses(answers);
    }
}
