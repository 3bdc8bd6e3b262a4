package org.kindling.peer.lab.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.report.ScenarioReport;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

final class ScenarioRunnerTest {
    @Test
    void everyScenarioHasANameAndASentence() {
        assertThat(Scenarios.all())
                .extracting(Scenario::name)
                .containsExactly(
                        "tracker-dies",
                        "two-halves-meet-again",
                        "eighty-percent-gone",
                        "cold-restart-without-tracker",
                        "one-liar-among-forty",
                        "withheld-blocks",
                        "joins-by-ledger-records-alone",
                        "bad-week",
                        "joins-by-lan-alone",
                        "joins-by-dns-alone",
                        "joins-by-bittorrent-tracker-alone",
                        "lying-tracker-is-noticed",
                        "inventing-tracker-is-noticed",
                        "passing-over-tracker-is-noticed",
                        "tracker-in-many-lives-is-noticed",
                        "later-inventing-tracker-is-noticed",
                        "elsewhere-inventing-tracker-is-noticed",
                        "honest-tracker-under-churn",
                        "honest-tracker-under-churn-for-a-day",
                        "cold-start",
                        "crowded-tracker",
                        "warm-start",
                        "laptops-move",
                        "capsule-alone",
                        "tracker-never-there",
                        "survivors-reunite",
                        "least-linked-reunite",
                        "poisoned-tracker",
                        "restart-eclipse",
                        "sybils-swallow",
                        "sybils-outlast",
                        "stand-ins-serve",
                        "club-at-home",
                        "club-at-home-with-public-peer",
                        "private-club-at-home",
                        "private-club-at-home-with-public-peer",
                        "homes-come-back",
                        "homes-restart",
                        "homes-restart-cleanly",
                        "homes-restart-with-wrong-clocks",
                        "homes-lose-address-books",
                        "router-pairs",
                        "router-pairs-by-neighbour",
                        "homes-change-nightly",
                        "homes-change-nightly-without-tracker",
                        "members-behind-one-router",
                        "homes-in-a-star",
                        "false-offers",
                        "false-home-address",
                        "validators-decide",
                        "validators-overloaded",
                        "validators-on-slow-links",
                        "validators-gone-for-a-minute",
                        "validators-gone-for-an-hour",
                        "validators-gone-for-a-day",
                        "validators-restart",
                        "validators-lose-disks",
                        "restored-with-slow-clock",
                        "restored-after-fast-clock",
                        "copied-keys",
                        "validators-slow",
                        "validators-silent",
                        "faults-at-random",
                        "faults-at-random-by-work",
                        "faults-for-a-month",
                        "faults-for-a-year",
                        "validators-leak",
                        "validators-split",
                        "validators-apart-for-long",
                        "validators-return-apart",
                        "operators-go-on",
                        "false-validators",
                        "hollow-headers",
                        "work-with-finality",
                        "work-without-votes",
                        "majority-attack",
                        "two-thirds-attack",
                        "backdated-branch",
                        "too-many-false-validators",
                        "validators-leak-apart",
                        "clocks-apart",
                        "clock-ahead",
                        "members-only",
                        "secrets-missed",
                        "club-moves",
                        "invitation-used-twice",
                        "founder-gone",
                        "random-administration",
                        "random-administration-in-short-slots",
                        "rolling-update",
                        "network-at-rest",
                        "short-slots",
                        "administrators-recover",
                        "miners-upgrade",
                        "join-from-snapshot",
                        "topics-agree",
                        "rules-at-random",
                        "club-for-a-year",
                        "books-for-a-year",
                        "books-for-ten-years",
                        "ten-receivers",
                        "ten-receivers-in-a-partial-mesh",
                        "ten-receivers-at-home",
                        "ten-receivers-in-a-star",
                        "ten-receivers-in-pairs",
                        "saturated-origin",
                        "saturated-origin-of-ten",
                        "saturated-receiver",
                        "files-survive",
                        "holders-lie",
                        "disks-rot",
                        "transfers-break",
                        "small-quotas",
                        "files-for-members",
                        "files-in-a-community",
                        "files-erased",
                        "two-ledgers-at-random",
                        "ledgers-divide-load",
                        "child-loses-validators",
                        "checked-child-is-robbed");
        assertThat(Scenarios.all()).allSatisfy(scenario -> {
            assertThat(scenario.sentence()).endsWith(".");
            assertThat(Scenarios.find(scenario.name())).contains(scenario);
        });
    }

    @Test
    void runsAreReportedInTheOrderOfTheirSeeds() {
        List<Long> finished = new ArrayList<>();

        ScenarioReport report = ScenarioRunner.run(
                "cold-restart-without-tracker", OptionalInt.of(4), 3, 5, (run, done, all) -> finished.add(run.seed()));

        assertThat(finished).containsExactly(3L, 4L, 5L);
        assertThat(report.runs()).extracting(RunReport::seed).isEqualTo(finished);
        assertThat(report.peers()).isEqualTo(4);
    }

    @Test
    void aRunThatFailsNamesTheCommandThatRepeatsIt() {
        RunReport report = ScenarioRunner.runOnce(new FailingScenario(), 3, 2);

        assertThat(report.verdict())
                .isEqualTo("expected failure; replay: kindling lab run failing --peers 2 --seeds 3..3");
    }

    @Test
    void invalidArgumentsAreRejected() {
        assertThatThrownBy(() -> ScenarioRunner.run("no-such", OptionalInt.empty(), 1, 1, (run, done, all) -> {}))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no-such");
        assertThatThrownBy(() -> ScenarioRunner.run("tracker-dies", OptionalInt.of(1), 1, 1, (run, done, all) -> {}))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ScenarioRunner.run("tracker-dies", OptionalInt.of(5), 2, 1, (run, done, all) -> {}))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static final class FailingScenario extends Scenario {
        FailingScenario() {
            super("failing", 2, "Always fails.");
        }

        @Override
        public void execute(ScenarioRun run) {
            run.expect(false, "expected failure");
        }
    }
}
