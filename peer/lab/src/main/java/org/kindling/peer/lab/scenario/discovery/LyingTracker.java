package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.measure.Distribution;

public final class LyingTracker extends Scenario {
    private static final Duration LYING_TIME = Duration.ofMinutes(10);

    private final LabTracker.Behaviour behaviour;
    private final String fault;

    private LyingTracker(String name, LabTracker.Behaviour behaviour, String fault, String sentence) {
        super(name, 200, sentence);
        this.behaviour = behaviour;
        this.fault = fault;
    }

    public static LyingTracker hiding() {
        return new LyingTracker(
                "lying-tracker-is-noticed",
                LabTracker.Behaviour.HIDING,
                "tracker-hid",
                "The tracker hides one of five peers, always the same; within ten minutes peers must suspect it, because its signed statements contradict each other.");
    }

    public static LyingTracker omitting() {
        return new LyingTracker(
                "passing-over-tracker-is-noticed",
                LabTracker.Behaviour.OMITTING,
                "tracker-hid",
                "The tracker reports one of three peers as listed but never names it; within ten minutes peers must suspect it, because these peers have an address.");
    }

    public static LyingTracker hidingWithVaryingStart() {
        return new LyingTracker(
                "tracker-in-many-lives-is-noticed",
                LabTracker.Behaviour.HIDING_WITH_VARYING_START,
                "tracker-hid",
                "The tracker hides peers and reports a different start time to each; within ten minutes peers must suspect it, by its signed statements.");
    }

    public static LyingTracker inventingAsOld() {
        return new LyingTracker(
                "later-inventing-tracker-is-noticed",
                LabTracker.Behaviour.INVENTING_AS_OLD,
                "tracker-invented",
                "Nine of ten listed peers do not exist, and the tracker claims that they announced a while ago; within ten minutes peers must suspect it.");
    }

    public static LyingTracker inventingWithPrivateAddress() {
        return new LyingTracker(
                "elsewhere-inventing-tracker-is-noticed",
                LabTracker.Behaviour.INVENTING_WITH_PRIVATE_ADDRESS,
                "tracker-invented",
                "Nine of ten listed peers do not exist, and the tracker tells every peer that it is seen at a private address; within ten minutes peers must suspect it.");
    }

    public static LyingTracker inventing() {
        return new LyingTracker(
                "inventing-tracker-is-noticed",
                LabTracker.Behaviour.INVENTING,
                "tracker-invented",
                "Nine of ten listed peers do not exist; within ten minutes peers must suspect the tracker, by dialling them.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.startPeers(run.simulation().peers());
        run.stopMining();
        run.awaitOneComponent(Duration.ofMinutes(2));
        run.simulation().run(Duration.ofMinutes(2));
        run.expect(
                run.factRecorder().suspects() == 0,
                "a peer suspects an honest tracker: " + run.factRecorder().suspicion());

        Instant lyingFrom = run.simulation().now();
        run.tracker().setBehaviour(behaviour);
        run.simulation().run(LYING_TIME);

        int suspecting = run.factRecorder().suspects();
        run.measure("suspectingShare", (double) suspecting / run.honest().size());
        run.expect(suspecting > 0, "after ten minutes no peer suspects the tracker");
        if (suspecting > 0) {
            run.measure(
                    "firstSuspicionSeconds",
                    ScenarioRun.seconds(
                            Duration.between(lyingFrom, run.factRecorder().suspectedAt(0))));
            Distribution seconds = Distribution.of(IntStream.range(0, suspecting)
                    .mapToObj(run.factRecorder()::suspectedAt)
                    .mapToDouble(at -> ScenarioRun.seconds(Duration.between(lyingFrom, at))));
            run.measure("medianSuspicionSeconds", seconds.median());
        }
        run.expectFault(fault);
    }
}
