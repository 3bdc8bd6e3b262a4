package org.kindling.peer.lab.scenario.homes;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.peer.lab.scenario.ScenarioRun;

/** The former neighbours come in through the holes of their old links, which must not pass for an open port. */
public final class HomesForget extends HomeScenario {
    private static final List<HomeKind> KINDS = List.of(HomeKind.ADDRESS_FILTER, HomeKind.USUAL, HomeKind.RESETTING);
    private static final Duration TOGETHER = Duration.ofMinutes(1);
    private static final int OFF_SECONDS_MAX = 20;

    public HomesForget() {
        super(
                "homes-lose-address-books",
                4,
                "Each home in turn is killed and restarts without its address book; it must link again, and must not take itself for public.");
    }

    @Override
    public PeerPlan place(PeerPlan usual, int index, ScenarioRun run) {
        return usual.atHome(KINDS.get(index % KINDS.size()));
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        SplittableRandom random = simulation.random().stream("faults");
        meet(run);
        simulation.run(TOGETHER);
        for (LabPeer peer : Crashes.shuffledRunning(simulation)) {
            simulation.crash(peer);
            peer.disk().deleteAddressBook();
            simulation.run(Duration.ofSeconds(random.nextInt(OFF_SECONDS_MAX)));
            simulation.start(peer);
            expectReunion(run, "the start of " + describe(peer), MEETING_MAX);
            simulation.run(TOGETHER);
            Reachability own = peer.view().orElseThrow().reachability();
            run.expect(!own.introducers().isEmpty(), describe(peer) + " says " + own.kind() + " and stopped punching");
        }
        run.expectAgreement();
    }
}
