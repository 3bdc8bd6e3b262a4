package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.peer.lab.scenario.measure.TrackerTraffic;

public final class TrackerNeverThere extends Scenario {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration RUNTIME = Duration.ofMinutes(30);
    /** How often links are counted. Rationale: while no block comes for some time, every peer holds one link more. */
    private static final int SAMPLES = 30;
    /** Largest difference of the two runs, as a share of the run with the tracker. */
    private static final double LINKS_DIFFERENCE_MAX = 0.02;
    /**
     * The same for the block rate, over about 180 blocks. Retargeting with a half-life of twenty blocks keeps a chain
     * within a few blocks of its schedule, so that chance alone hardly ever causes this difference.
     */
    private static final double BLOCKS_DIFFERENCE_MAX = 0.2;

    /** The result of one run; blocks are counted during {@link #RUNTIME} only. */
    private record Outcome(double linksMean, int linksLeast, double blocksPerHour, TrackerTraffic trackerTraffic) {}

    public TrackerNeverThere() {
        super(
                "tracker-never-there",
                50,
                "The tracker is down from start to end; links and block rate must match a run with a tracker, with at most one tracker call a minute.");
    }

    @Override
    public int doors() {
        return ScenarioRun.DOORS;
    }

    @Override
    public void execute(ScenarioRun run) {
        Outcome with = measureRun(run.controlRun(this));
        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        Outcome without = measureRun(run);

        run.measure("linksWith", with.linksMean());
        run.measure("linksWithout", without.linksMean());
        run.measure("linksLeast", without.linksLeast());
        expectSimilar(run, "links per peer", without.linksMean(), with.linksMean(), LINKS_DIFFERENCE_MAX);
        run.expect(
                without.linksLeast() >= run.joinTimes().linksEnough(),
                "a peer has only " + without.linksLeast() + " links");
        run.measure("blocksAnHourWith", with.blocksPerHour());
        run.measure("blocksAnHourWithout", without.blocksPerHour());
        expectSimilar(run, "blocks per hour", without.blocksPerHour(), with.blocksPerHour(), BLOCKS_DIFFERENCE_MAX);
        run.measure("callsAMinute", without.trackerTraffic().callsPerMinuteMax());
        run.expect(
                without.trackerTraffic().callsPerMinuteMax() <= 1,
                "a peer called a tracker " + without.trackerTraffic().callsPerMinuteMax() + " times in a minute");
        run.measure("warningsInTenMinutes", without.trackerTraffic().warningsPerTenMinutesMax());
        run.expect(
                without.trackerTraffic().warningsPerTenMinutesMax() <= 1,
                "a peer warned " + without.trackerTraffic().warningsPerTenMinutesMax()
                        + " times within ten minutes about the same problem: "
                        + without.trackerTraffic().mostRepeated());
        long needed = run.trackerCallsNeeded();
        run.measure("trackerCallsNeeded", needed);
        run.expect(needed == 0, needed + " tracker calls were needed");
        run.expectFault("tracker-silent");
    }

    private static void expectSimilar(ScenarioRun run, String what, double without, double with, double differenceMax) {
        run.expect(
                Math.abs(without - with) <= differenceMax * with,
                what + ": " + without + " without, " + with + " with the tracker, at most " + differenceMax + " apart");
    }

    private static Outcome measureRun(ScenarioRun run) {
        TrackerTraffic trackerTraffic = new TrackerTraffic();
        run.simulation().addListener(trackerTraffic);
        run.bootstrap(0, 0.2);
        long height = run.height();
        List<Double> links = new ArrayList<>();
        for (long sample = 0; sample < SAMPLES; sample++) {
            run.simulation().run(RUNTIME.dividedBy(SAMPLES));
            run.honest().forEach(peer -> links.add((double) run.joinTimes().links(peer)));
        }
        double blocksPerHour = (run.height() - height) * (double) HOUR.toMillis() / RUNTIME.toMillis();
        run.expectAgreement();
        double mean = links.stream().mapToDouble(Double::doubleValue).average().orElse(0);
        return new Outcome(mean, (int) new Distribution(links).quantile(0), blocksPerHour, trackerTraffic);
    }
}
