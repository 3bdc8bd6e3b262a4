package org.kindling.peer.lab.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.scenario.measure.Distribution;

/**
 * Measures the time from the moment a peer first reaches a height until a peer first reports the block at this height
 * as final.
 */
public final class FinalityDelays implements StepListener {
    private final Map<Long, Duration> reached = new LinkedHashMap<>();
    private final List<Duration> delays = new ArrayList<>();
    private long finalHeight;

    @Override
    public void reported(ObservedStep observedStep, Fact fact) {
        Duration now = Duration.between(Simulation.ORIGIN, observedStep.now());
        if (fact instanceof Fact.TipChanged tip) {
            reached.putIfAbsent(tip.height().value(), now);
        } else if (fact instanceof VotingFact.Finalised finalised) {
            for (long height = finalHeight + 1; height <= finalised.height().value(); height++) {
                delays.add(now.minus(reached.get(height)));
                finalHeight = height;
            }
        }
    }

    /** Ignores everything that became final before. */
    public void begin() {
        delays.clear();
    }

    /** Records median, 95th percentile and maximum, and a failure if the 95th percentile exceeds this limit. */
    public void report(ScenarioRun run, String unit, Duration one, double p95Max) {
        run.expect(!delays.isEmpty(), "nothing became final");
        if (!delays.isEmpty()) {
            Distribution taken = new Distribution(delays.stream()
                    .map(delay -> delay.toMillis() / (double) one.toMillis())
                    .toList());
            run.measure(unit + "ToFinalMedian", taken.median());
            run.measure(unit + "ToFinalP95", taken.quantile(0.95));
            run.measure(unit + "ToFinalMax", taken.max());
            run.expect(
                    taken.quantile(0.95) <= p95Max,
                    "95 % of the blocks are final only after " + taken.quantile(0.95) + " " + unit + ", at most "
                            + p95Max);
        }
    }
}
