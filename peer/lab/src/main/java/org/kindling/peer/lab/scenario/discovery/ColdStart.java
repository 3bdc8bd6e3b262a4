package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ScenarioRun;

/**
 * Starts all peers with empty disks within a second. Within 10 seconds they must form one component, and 95 % of them
 * must have eight links.
 */
final class ColdStart {
    private static final Duration START_WINDOW = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int LINKS = 8;
    private static final double SECONDS_MAX = 10;
    private static final double SHARE = 0.95;

    private final ScenarioRun run;
    private final Simulation simulation;
    private final Map<Integer, Duration> startedAt = new TreeMap<>();
    private final Map<Integer, Double> secondsTo = new TreeMap<>();

    private ColdStart(ScenarioRun run) {
        this.run = run;
        this.simulation = run.simulation();
    }

    static void of(ScenarioRun run) {
        new ColdStart(run).execute();
    }

    private void execute() {
        Duration from = simulation.elapsed();
        List<LabPeer> peers = simulation.peers();
        for (LabPeer peer : peers) {
            simulation.start(peer);
            startedAt.put(peer.index(), simulation.elapsed());
            simulation.run(START_WINDOW.dividedBy(peers.size()));
        }
        boolean isOne = simulation.runUntil(this::isOne, POLL, TIMEOUT);
        double oneSeconds = ScenarioRun.seconds(simulation.elapsed().minus(from));
        simulation.runUntil(this::haveAllLinks, POLL, TIMEOUT);
        List<Double> sorted = secondsTo.values().stream().sorted().toList();
        run.expect(
                sorted.size() == peers.size(),
                (peers.size() - sorted.size()) + " peers have fewer than " + links() + " links after two minutes");
        double p95Seconds =
                sorted.isEmpty() ? Double.MAX_VALUE : sorted.get((int) Math.ceil(SHARE * sorted.size()) - 1);
        run.measure("joinedSecondsP95", p95Seconds);
        run.measure("oneComponentSeconds", oneSeconds);
        run.expect(
                p95Seconds <= SECONDS_MAX,
                "95 % of the peers had enough links only after " + p95Seconds + " s, at most " + SECONDS_MAX);
        run.expect(
                isOne && oneSeconds <= SECONDS_MAX,
                "the peers formed one component too late or not at all, after " + oneSeconds + " s");
        run.measure("components", run.components());
        run.measure("trackerCalls", run.trackerCallsNeeded());
    }

    private boolean isOne() {
        haveAllLinks();
        return run.components() == 1;
    }

    private int links() {
        return Math.min(LINKS, simulation.peers().size() - 1);
    }

    private boolean haveAllLinks() {
        for (LabPeer peer : simulation.living()) {
            if (peer.view().orElseThrow().links().size() >= links()) {
                Duration age = simulation.elapsed().minus(startedAt.get(peer.index()));
                secondsTo.putIfAbsent(peer.index(), ScenarioRun.seconds(age));
            }
        }
        return secondsTo.size() == simulation.peers().size();
    }
}
