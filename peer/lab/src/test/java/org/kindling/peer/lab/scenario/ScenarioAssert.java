package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.runner.ScenarioRunner;

/** Runs a scenario once; a failure names the command that repeats the run. */
final class ScenarioAssert {
    private ScenarioAssert() {}

    static RunReport passes(Scenario scenario, long seed, int peers) {
        RunReport report = ScenarioRunner.runOnce(scenario, seed, peers);
        assertThat(report.verdict())
                .as("to repeat this run: %s", ScenarioRunner.replay(scenario.name(), seed, peers))
                .isEqualTo(RunReport.OK);
        return report;
    }
}
