package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Role;

public final class StandInsServe extends Scenario {
    private static final Duration WARM_UP = Duration.ofMinutes(75);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration START_MAX = Duration.ofMinutes(6);
    private static final Duration STOP_MAX = Duration.ofMinutes(6);
    /** The longest announce interval that a tracker asks for, and some time for the answer. */
    private static final Duration INTERVAL_MAX = Duration.ofSeconds(67);

    /** Four peers are drawn, but not all peers draw from the same address book. */
    private static final int STAND_INS_MAX = 8;

    private static final int NEWCOMERS = 3;
    private static final double JOINED_SECONDS_MAX = 10;

    public StandInsServe() {
        super(
                "stand-ins-serve",
                24,
                "The tracker goes down after an hour; a few peers must serve in its place, newcomers must join through these alone, and when it returns it must list all peers"
                        + " again within one interval.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.startPeers(run.simulation().peers());
        run.stopMining();
        run.simulation().run(WARM_UP);
        run.expect(serving(run) == 0, "peers serve as stand-ins although the tracker is up");

        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        Duration crashTime = run.simulation().elapsed();
        boolean isServed = run.simulation().runUntil(() -> serving(run) > 0, POLL, START_MAX);
        run.measure(
                "firstStandInSeconds",
                ScenarioRun.seconds(run.simulation().elapsed().minus(crashTime)));
        run.simulation().run(START_MAX.dividedBy(2));
        long standIns = serving(run);
        run.measure("standIns", standIns);
        run.expect(isServed, "no peer serves as a stand-in while the tracker is down");
        run.expect(standIns <= STAND_INS_MAX, standIns + " peers serve as stand-ins, which is too many");

        List<LabPeer> newcomers = joinThroughStandIns(run);
        run.expectJoined("newcomers", newcomers, JOINED_SECONDS_MAX);

        run.tracker().setBehaviour(LabTracker.Behaviour.HONEST);
        Duration returnTime = run.simulation().elapsed();
        int members = run.simulation().peers().size() - NEWCOMERS;
        boolean isFull = run.simulation().runUntil(() -> run.tracker().members() >= members, POLL, INTERVAL_MAX);
        run.measure(
                "fullAgainSeconds",
                ScenarioRun.seconds(run.simulation().elapsed().minus(returnTime)));
        run.expect(
                isFull,
                "one interval after its return the tracker lists only "
                        + run.tracker().members());
        boolean haveStopped = run.simulation().runUntil(() -> serving(run) == 0, POLL, STOP_MAX);
        run.measure(
                "lastStandInSeconds",
                ScenarioRun.seconds(run.simulation().elapsed().minus(returnTime)));
        run.expect(haveStopped, serving(run) + " peers still serve as stand-ins although the tracker is up");
        run.expect(run.components() == 1, "the peers form " + run.components() + " components");
        run.expect(
                run.factRecorder().suspects() == 0,
                "a peer suspects a tracker: " + run.factRecorder().suspicion());
        run.expectFault("tracker-silent");
    }

    private static List<LabPeer> joinThroughStandIns(ScenarioRun run) {
        List<String> named = run.honest().get(0).view().orElseThrow().trackers(Capsule.TRACKERS_MAX);
        run.measure("trackersNamed", named.size());
        List<LabPeer> newcomers = run.join(NEWCOMERS, named, 0);
        run.simulation().run(Duration.ofSeconds((long) JOINED_SECONDS_MAX));
        return newcomers;
    }

    private static long serving(ScenarioRun run) {
        return run.honest().stream()
                .filter(peer -> peer.view().orElseThrow().self().roles().contains(Role.TRACKER))
                .count();
    }
}
