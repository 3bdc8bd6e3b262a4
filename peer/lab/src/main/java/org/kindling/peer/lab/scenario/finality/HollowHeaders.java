package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.ledger.Voting;

/**
 * These headers weigh more than the true chain, which lacks the blocks of absent validators, and cost only
 * signatures.
 */
public final class HollowHeaders extends Scenario {
    private static final int ABSENT = 2;
    private static final int SLOTS = 100;
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration JOINED_MAX = Duration.ofSeconds(30);

    public HollowHeaders() {
        super(
                "hollow-headers",
                10,
                "A newcomer knows only a validator that sends heavy headers without blocks; it must have the true chain within 30 seconds and keep up with it.",
                Voting.Stall.WAIT);
    }

    @Override
    public int liars(int peers) {
        return 1;
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(5, 1);
        List<LabPeer> absent = run.honest().stream().limit(ABSENT).toList();
        absent.forEach(simulation::crash);
        simulation.run(Slots.of(SLOTS));

        LabPeer newcomer =
                run.add(run.participants().newcomer(simulation.peers().size(), doors(run)), Peer::new);
        Duration from = simulation.elapsed();
        simulation.start(newcomer);
        boolean isCaughtUp =
                simulation.runUntil(() -> height(newcomer) >= run.factRecorder().height() - 1, POLL, JOINED_MAX);
        run.measure("joinedSeconds", ScenarioRun.seconds(simulation.elapsed().minus(from)));
        run.expect(isCaughtUp, "the newcomer is at " + height(newcomer) + " after " + JOINED_MAX);
        absent.forEach(simulation::start);
        run.expectAgreement();
        run.expectFault("lie-hollow");
    }

    private static List<Door> doors(ScenarioRun run) {
        return run.simulation().peers().stream()
                .filter(peer -> run.untrustedPeers().contains(peer.node()))
                .map(peer -> new Door(peer.node(), peer.plan().endpoint()))
                .toList();
    }

    private static long height(LabPeer peer) {
        return peer.view().orElseThrow().head().height().value();
    }
}
