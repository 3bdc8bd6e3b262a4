package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

public final class PoisonedTracker extends Scenario {
    private static final Duration ADDRESS_BOOKS_SAVED = Duration.ofSeconds(45);
    private static final Duration CALM = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofSeconds(5);
    private static final Duration POISONED = Duration.ofMinutes(3);
    private static final int RESTARTS = 10;
    private static final int NEWCOMERS = 5;
    private static final double JOINED_SECONDS_MAX = 10;

    /** Tolerance for the few extra links that peers hold for a while when a block is late. */
    private static final double LINKS_SHARE_LEAST = 0.99;

    public PoisonedTracker() {
        super(
                "poisoned-tracker",
                50,
                "The tracker begins to list only invented peers; running peers must keep their links, and newcomers with one door must join within 10 seconds.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(2, 0.5);
        run.simulation().run(ADDRESS_BOOKS_SAVED);
        List<LabPeer> running = run.honest();
        int linksWanted = 2 * running.get(0).plan().limits().links().outboundSmallNetwork();
        double before = meanLinks(run, running, CALM);
        long heightBefore = run.height();

        run.tracker().setBehaviour(LabTracker.Behaviour.FORGING);
        double after = meanLinks(run, running, POISONED);
        run.measure("linksBefore", before);
        run.measure("linksPoisoned", after);
        run.expect(
                after >= LINKS_SHARE_LEAST * Math.min(before, linksWanted),
                "running peers had " + before + " links on average and now have " + after);
        run.expect(run.height() > heightBefore, "no block was produced after the tracker began to lie");

        run.measure("suspectedBy", run.factRecorder().suspects());
        run.expect(run.factRecorder().suspects() > 0, "no peer suspects the tracker");

        WarmStart.expectQuickRestarts(run, RESTARTS);

        List<LabPeer> newcomers = run.joinThroughOneDoor(NEWCOMERS);
        run.simulation().run(POISONED);
        run.expectJoined("newcomers", newcomers, JOINED_SECONDS_MAX);
        long few = newcomers.stream()
                .filter(peer -> run.joinTimes().links(peer) < run.joinTimes().linksEnough())
                .count();
        run.expect(
                few == 0, few + " newcomers have fewer than " + run.joinTimes().linksEnough() + " links");
        run.expect(run.components() == 1, "the peers form " + run.components() + " components");
        run.expectAgreement();
        run.expectFault("tracker-lied");
    }

    /** Mean number of links over some time. Rationale: at any single moment a peer may just have lost a link. */
    private static double meanLinks(ScenarioRun run, List<LabPeer> peers, Duration time) {
        List<Double> samples = new ArrayList<>();
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(POLL)) {
            run.simulation().run(POLL);
            peers.forEach(peer -> samples.add((double) run.joinTimes().links(peer)));
        }
        return samples.stream().mapToDouble(Double::doubleValue).average().orElse(0);
    }
}
