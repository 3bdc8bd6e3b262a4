package org.kindling.peer.lab.scenario.finality;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;

public final class WorkWithoutVotes extends Scenario {
    private static final int VOTERS = 4;
    private static final Duration PARTITION_TIME = ScenarioRun.INTERVAL.multipliedBy(30);
    private static final double ADVANTAGE_MIN = 1.5;

    /** The longest time until the miners have done more work than the validators. */
    private static final Duration OVERTAKE_MAX = PARTITION_TIME.multipliedBy(10);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    public WorkWithoutVotes() {
        super(
                "work-without-votes",
                12,
                "A partition separates most miners from all validators; once it heals the miners must leave their heavier branch for the final one within three minutes.");
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return ConsensusSetup.byWorkWithVotes(VOTERS);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        List<LabPeer> voters = simulation.peers().subList(0, VOTERS);
        strengthen(simulation.peers().subList(VOTERS, simulation.peers().size()), voters);
        run.bootstrap(5, 0.2);
        LabPeer miner = simulation.peers().get(VOTERS);
        simulation.network().split(index -> index < VOTERS ? 0 : 1);
        PeerView.Finality before = Slots.latest(voters);
        simulation.run(PARTITION_TIME);
        simulation.runUntil(() -> work(miner).compareTo(work(voters.get(0))) > 0, POLL, OVERTAKE_MAX);
        PeerView.Finality last = Slots.latest(voters);
        run.expect(last.last().slot().isAfter(before.last().slot()), "nothing became final on the validators' side");
        run.expect(!Slots.holds(miner, last), "the miners did not fork");
        run.expect(work(miner).compareTo(work(voters.get(0))) > 0, "the miners without votes have the lighter branch");

        simulation.network().heal();
        Duration from = simulation.elapsed();
        boolean isAdopted = simulation.runUntil(
                () -> run.honest().stream().allMatch(peer -> Slots.holds(peer, last)), POLL, TIMEOUT);
        run.measure("takenUpSeconds", ScenarioRun.seconds(simulation.elapsed().minus(from)));
        run.expect(isAdopted, "some peers have not adopted the final branch");
        run.expectAgreement();
        run.expectFault("partition");
    }

    /** Hash rates are drawn, so the more numerous side is not always the stronger one. */
    private static void strengthen(List<LabPeer> miners, List<LabPeer> voters) {
        double factor = Math.max(1, ADVANTAGE_MIN * hashRate(voters) / hashRate(miners));
        for (LabPeer miner : miners) {
            Limits.Mining faster = new Limits.Mining(factor * hashRate(List.of(miner)), 1_000, 1_000);
            miner.reconfigure(miner.plan().with(to -> to.limits = to.limits.withMining(faster)));
        }
    }

    private static double hashRate(List<LabPeer> peers) {
        return peers.stream()
                .mapToDouble(peer -> peer.plan().limits().mining().hashesPerSecond())
                .sum();
    }

    private static BigInteger work(LabPeer peer) {
        return peer.view().orElseThrow().head().work();
    }
}
