package org.kindling.localnet.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.DoubleSpends;
import org.kindling.peer.lab.compare.FailurePlan;
import org.kindling.peer.lab.compare.RunResult;

final class SummaryTest {
    private static final FailurePlan PLAN = new FailurePlan("test", "Test", 1, List.of());

    /** A run with one final payment. */
    private static RunResult run(Design design, int outageSeconds, int refusedAsBusy) {
        return new RunResult(
                design,
                /* seed= */ 1,
                List.of(new int[] {1, 0, 0, refusedAsBusy}),
                outageSeconds,
                /* newcomers= */ 1,
                /* newcomersJoined= */ 0,
                /* invited= */ 0,
                /* invitedJoined= */ 0,
                /* joinSeconds= */ 0,
                /* conflicts= */ 0,
                /* messagesPerMember= */ 1,
                /* bytesPerMember= */ 1,
                /* trackerRequests= */ 0,
                /* serverRequests= */ 0,
                refusedAsBusy,
                new RunResult.Finality(2, 4, List.of(4.0), 0),
                new DoubleSpends.Counts(0, 0, 0),
                new RunResult.Lies(0, 0),
                OptionalInt.of(4),
                RunResult.Censored.NONE);
    }

    private static Summary summary(RunResult... runs) {
        return new Summary(PLAN, 4, List.of(runs));
    }

    @Test
    void theMedianOfTwoRunsLiesBetweenThem() {
        Summary summary = summary(run(Design.HYBRID, 2, 0), run(Design.HYBRID, 5, 0));

        assertThat(summary.median(Figure.OUTAGE, Design.HYBRID)).isEqualTo(3.5);
        assertThat(summary.textRows()).contains(List.of(Figure.OUTAGE.title(), "3.5 (2–5)"));
    }

    @Test
    void aDesignWinsOnlyWhereAnotherIsClearlyWorse() {
        Summary summary = summary(run(Design.CLIENT_SERVER, 30, 0), run(Design.PURE, 1, 0), run(Design.HYBRID, 0, 0));

        assertThat(summary.bestFigures(Design.CLIENT_SERVER)).isEmpty();
        assertThat(summary.bestFigures(Design.PURE)).containsExactly(Figure.OUTAGE.slug());
        assertThat(summary.bestFigures(Design.HYBRID)).containsExactly(Figure.OUTAGE.slug());
    }

    @Test
    void thereIsNoTimeToJoinIfNoMemberJoined() {
        assertThat(summary(run(Design.PURE, 0, 0)).textRows()).contains(List.of(Figure.JOIN.title(), "–"));
    }

    @Test
    void overloadIsNamedWhereItIsTheCause() {
        RunResult busy = run(Design.HYBRID, 20, 3);
        Summary calm = summary(run(Design.HYBRID, 0, 0));

        assertThat(summary(busy).notes()).anyMatch(note -> note.startsWith("Overload") && note.contains("Hybrid"));
        assertThat(calm.notes()).noneMatch(note -> note.contains("verload"));
        assertThat(new Calibration(calm, busy, List.of(), 1)
                        .agreements()
                        .get("outageSeconds")
                        .remark())
                .contains("overloaded: 1 peer did not keep up");
    }

    @Test
    void theReleasedColumnsKeepTheirPlaces() {
        assertThat(String.join(",", summary(run(Design.PURE, 0, 0)).runRows().get(0)))
                .startsWith("design,seed,payments,failedPercent,promptlyFinalPercent,outageSeconds,newcomersJoined,"
                        + "invitedJoined,joinSeconds,conflicts,messagesPerMember,kilobytesPerMember,trackerRequests,");
    }

    @Test
    void aPictureHasNoCharacterThatXmlForbids() {
        assertThat(SvgDrawing.escape("<\u0001\uFFFF👩\u200D🏫&"))
                .startsWith("&lt;")
                .endsWith("👩\u200D🏫&amp;")
                .doesNotContain("\u0001", "\uFFFF");
    }
}
