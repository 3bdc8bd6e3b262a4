package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

/**
 * It does nothing else, so that it can run with a thousand peers.
 */
public final class SurvivorsReunite extends Scenario {
    private static final double SHARE = 0.8;
    private static final Duration ADDRESS_BOOKS_SAVED = Duration.ofSeconds(30);

    private final double secondsMax;
    private final BiFunction<Simulation, Double, List<LabPeer>> crashes;

    private SurvivorsReunite(
            String name, String selection, double secondsMax, BiFunction<Simulation, Double, List<LabPeer>> crashes) {
        super(
                name,
                50,
                "Four of five peers crash at once, " + selection
                        + ", and the tracker with them; the others must form one component within " + (int) secondsMax
                        + " seconds.");
        this.secondsMax = secondsMax;
        this.crashes = crashes;
    }

    public static SurvivorsReunite afterRandomCrashes() {
        return new SurvivorsReunite("survivors-reunite", "at random", 20, Crashes::atRandom);
    }

    public static SurvivorsReunite afterCrashOfMostConnected() {
        return new SurvivorsReunite(
                "least-linked-reunite", "those with the most links first", 30, Crashes::ofMostConnected);
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(1, 0.2);
        run.simulation().run(ADDRESS_BOOKS_SAVED);

        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        run.measure("killed", crashes.apply(run.simulation(), SHARE).size());
        run.measure("componentsAtDeath", run.components());
        double recoverySeconds = run.awaitOneComponent(Duration.ofMinutes(2));
        run.measure("recoverySeconds", recoverySeconds);
        run.expect(
                recoverySeconds <= secondsMax,
                "the peers formed one component only after " + recoverySeconds + " s, at most " + secondsMax);
        double splitSeconds = run.secondsSplit(Duration.ofSeconds(20));
        run.measure("apartSeconds", splitSeconds);
        run.expect(splitSeconds == 0, "the peers formed more than one component again for " + splitSeconds + " s");
        run.expect(run.factRecorder().repairs() > 0, "no peer started a repair burst");
        run.expectFault("peer-killed");
    }
}
