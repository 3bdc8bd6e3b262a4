package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.time.Instant;
import java.util.function.ToDoubleFunction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.measure.Distribution;

public final class EightyPercentGone extends Scenario {
    private static final double SHARE = 0.8;
    private static final int BLOCKS_BEFORE = 5;
    private static final int RETARGET_BLOCKS = 60;
    private static final int MEASURED_BLOCKS = 60;
    private static final double RECOVERY_SECONDS_MAX = 20;
    private static final double FIRST_BLOCK_INTERVALS_MAX = 50;
    private static final double RATE_MIN = 0.5;
    private static final double RATE_MAX = 1.5;

    public EightyPercentGone() {
        super(
                "eighty-percent-gone",
                200,
                "Four of five peers crash at once, and the tracker with them; the others must form one component within 20 seconds and return to the nominal block rate.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(BLOCKS_BEFORE, 1);
        Simulation simulation = run.simulation();
        run.measure("predictedOwn", predicted(run, PeerView.Independence::own));
        run.measure("predictedNetwork", predicted(run, PeerView.Independence::network));

        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        Crashes.atRandom(simulation, SHARE);
        long heightAtCrash = run.height();
        Instant crashTime = simulation.now();

        double recoverySeconds = run.awaitOneComponent(Duration.ofMinutes(2));
        run.measure("recoverySeconds", recoverySeconds);
        run.expect(
                recoverySeconds <= RECOVERY_SECONDS_MAX,
                "the peers formed one component only after " + recoverySeconds + " s, at most " + RECOVERY_SECONDS_MAX);
        measureFirstBlock(run, crashTime);
        measureRate(run, heightAtCrash);
        run.expectAgreement();
        run.expect(run.factRecorder().repairs() > 0, "no peer started a repair burst");
        run.expectFault("peer-killed");
    }

    /** The survival chance that the peers themselves predicted for such a loss, as the median over all peers. */
    private static double predicted(ScenarioRun run, ToDoubleFunction<PeerView.Independence> chance) {
        return new Distribution(run.honest().stream()
                        .map(peer ->
                                chance.applyAsDouble(peer.view().orElseThrow().independence()))
                        .toList())
                .median();
    }

    private static void measureFirstBlock(ScenarioRun run, Instant crashTime) {
        int before = (int) run.factRecorder().blocksProduced().stream()
                .filter(found -> !found.isAfter(crashTime))
                .count();
        boolean isFound = run.simulation()
                .runUntil(
                        () -> run.factRecorder().blocksProduced().size() > before,
                        Duration.ofMillis(500),
                        ScenarioRun.INTERVAL.multipliedBy(100));
        double intervals = intervals(Duration.between(
                crashTime,
                isFound
                        ? run.factRecorder().blocksProduced().get(before)
                        : run.simulation().now()));
        run.measure("firstBlockIntervals", intervals);
        run.expect(
                intervals <= FIRST_BLOCK_INTERVALS_MAX,
                "the first block came after " + intervals + " intervals, at most " + FIRST_BLOCK_INTERVALS_MAX);
    }

    /** Measures the block rate over 60 blocks, after two retarget windows of 30 blocks each. */
    private static void measureRate(ScenarioRun run, long heightAtCrash) {
        long from = heightAtCrash + RETARGET_BLOCKS;
        long to = from + MEASURED_BLOCKS;
        boolean isReached = run.simulation()
                .runUntil(
                        () -> run.factRecorder().height() >= to,
                        ScenarioRun.INTERVAL,
                        ScenarioRun.INTERVAL.multipliedBy(1_000));
        if (!isReached) {
            run.expect(
                    false,
                    "after a thousand intervals the chain is only at height "
                            + run.factRecorder().height());
            return;
        }
        Duration taken = Duration.between(
                run.factRecorder().reachedAt(from), run.factRecorder().reachedAt(to));
        double rate = MEASURED_BLOCKS / intervals(taken);
        run.measure("rateAfter", rate);
        run.expect(
                rate >= RATE_MIN && rate <= RATE_MAX,
                "after two retarget windows the block rate is " + rate + " of the nominal one");
    }

    private static double intervals(Duration time) {
        return ScenarioRun.seconds(time) / ScenarioRun.seconds(ScenarioRun.INTERVAL);
    }
}
