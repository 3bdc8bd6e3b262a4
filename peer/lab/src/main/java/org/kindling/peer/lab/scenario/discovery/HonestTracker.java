package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

public final class HonestTracker extends Scenario {
    private static final Duration RESTART_EVERY = Duration.ofMinutes(7);
    /**
     * With fewer peers than this, crashes are rarer than one a second, so that each peer runs long enough to announce
     * and to audit the tracker.
     */
    private static final int PEERS_FOR_ONE_A_SECOND = 100;

    private static final Duration DOWN = Duration.ofSeconds(20);

    private final Duration length;

    private HonestTracker(String name, Duration length) {
        super(
                name,
                100,
                "Peers crash and join all the time, and the honest tracker restarts empty every seven minutes; for "
                        + length.toMinutes() + " minutes no peer may suspect it.");
        this.length = length;
    }

    public static HonestTracker forHalfAnHour() {
        return new HonestTracker("honest-tracker-under-churn", Duration.ofMinutes(30));
    }

    public static HonestTracker forADay() {
        return new HonestTracker("honest-tracker-under-churn-for-a-day", Duration.ofHours(24));
    }

    @Override
    public void execute(ScenarioRun run) {
        List<LabPeer> peers = run.simulation().peers();
        SplittableRandom random = run.simulation().random().stream("churn");
        run.startPeers(peers.subList(0, peers.size() / 2));
        run.stopMining();
        long periodSeconds = Math.max(1, PEERS_FOR_ONE_A_SECOND / peers.size());
        run.simulation().every(Duration.ofSeconds(periodSeconds), () -> replacePeer(run, random));
        run.simulation().every(RESTART_EVERY, () -> {
            run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
            run.simulation().after(DOWN, () -> run.tracker().setBehaviour(LabTracker.Behaviour.HONEST));
        });

        run.simulation().run(length);

        run.expect(
                run.factRecorder().suspects() == 0,
                "a peer suspects an honest tracker: " + run.factRecorder().suspicion());
        run.measure("trackerCalls", run.tracker().calls());
        run.expectFault("peer-killed");
        run.expectFault("tracker-silent");
    }

    private static void replacePeer(ScenarioRun run, SplittableRandom random) {
        List<LabPeer> living = run.simulation().living();
        List<LabPeer> stopped = run.simulation().peers().stream()
                .filter(peer -> !peer.isAlive())
                .toList();
        run.simulation().crash(living.get(random.nextInt(living.size())));
        LabPeer newcomer = stopped.get(random.nextInt(stopped.size()));
        run.simulation().start(newcomer);
        run.stopMining(newcomer);
    }
}
