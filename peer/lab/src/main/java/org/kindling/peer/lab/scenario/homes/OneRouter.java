package org.kindling.peer.lab.scenario.homes;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.engine.Partitions;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.identity.Endpoint;

public final class OneRouter extends HomeScenario {
    private static final int HOUSEMATES = 3;
    private static final Duration LINKED_MAX = Duration.ofSeconds(30);
    /** Two moments of the rendezvous: the first may pass while an offer waits for its answer. */
    private static final Duration DISTANT_MAX = Duration.ofSeconds(35);

    private static final Duration TOGETHER = Duration.ofMinutes(1);

    public OneRouter() {
        super(
                "members-behind-one-router",
                5,
                "Three members share a router without hairpinning and have no LAN seed; they must link over their LAN within 30 s, and again when one restarts after the tracker has died. A distant member that restarts must link to each.");
    }

    @Override
    public PeerPlan place(PeerPlan usual, int index, ScenarioRun run) {
        if (index >= HOUSEMATES) {
            return usual.atHome(HomeKind.USUAL);
        }
        List<HomeKind> kinds = Arrays.stream(HomeKind.values())
                .filter(kind -> kind.isSureToLink(HomeKind.USUAL))
                .toList();
        Endpoint shared = index == 0
                ? usual.endpoint()
                : run.simulation().peers().get(0).plan().endpoint();
        return usual.with(to -> to.endpoint = shared).atHome(anyOf(kinds, 0, run));
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        List<LabPeer> housemates =
                simulation.peers().get(0).home().orElseThrow().peers();
        LabPeer last = housemates.getLast();
        run.note("the shared home is that of " + describe(last));
        run.startPeers(simulation.peers(), Duration.ofSeconds(2));
        run.measure(
                "linkedSeconds",
                expectWithin(run, LINKED_MAX, "linking the housemates", () -> areLinked(run, housemates)));
        simulation.run(TOGETHER);

        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        if (KEEPING_PORTS.contains(last.plan().home().orElseThrow())) {
            restartDistantMember(run, housemates);
        }
        simulation.crash(last);
        simulation.start(last);
        run.measure(
                "backSeconds", expectWithin(run, LINKED_MAX, "linking them again", () -> areLinked(run, housemates)));
    }

    /** A housemate cannot introduce another, because it sees only a private address. */
    private static void restartDistantMember(ScenarioRun run, List<LabPeer> housemates) {
        Simulation simulation = run.simulation();
        LabPeer distant = simulation.peers().get(HOUSEMATES);
        simulation.shutDown(distant);
        simulation.start(distant);
        double seconds = expectWithin(
                run,
                DISTANT_MAX,
                "linking a distant member to each housemate",
                () -> housemates.stream()
                        .allMatch(housemate -> Partitions.count(simulation, List.of(distant, housemate)) == 1));
        run.measure("distantSeconds", seconds);
    }

    private static boolean areLinked(ScenarioRun run, List<LabPeer> housemates) {
        return run.components() == 1 && Partitions.count(run.simulation(), housemates) == 1;
    }
}
