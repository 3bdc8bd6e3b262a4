package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;

/** The network of {@code kindling init} on ordinary machines. */
public final class ShortSlots extends Scenario {
    private static final long SLOT_MILLIS = 500;
    private static final long IDLE_MILLIS = 3_600_000;
    private static final long CLOCK_MILLIS_MAX = 1_500;
    /** Until all peers have compared their clocks again, and have adapted. */
    private static final Duration ADAPTATION = Duration.ofSeconds(90);

    private static final int PAYMENTS = 24;
    private static final double MEDIAN_SECONDS_MAX = 1.25;
    private static final double SECONDS_MAX = 3;

    public ShortSlots() {
        super(
                "short-slots",
                4,
                "A private network with slots of 500 ms rests between single payments; each is final in about a second, also after all clocks have drifted by up to 1.5 s, and after a restart.");
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return new ConsensusSetup(peers, SLOT_MILLIS, Voting.Stall.WAIT).privately();
    }

    @Override
    public NetworkSpec spec(NetworkSpec usual) {
        return usual.with(new RuleSet(RuleSet.LATEST_VERSION, IDLE_MILLIS));
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(3, 1);
        run.paymentLoad().stop();
        pay(run, "rightClocks");

        // A clock of a running peer cannot go back, so the others go ahead.
        SplittableRandom random = simulation.random().stream("clocks");
        List<Long> aheadMillis = simulation.peers().stream()
                .map(peer -> random.nextLong(2 * CLOCK_MILLIS_MAX))
                .toList();
        simulation.peers().forEach(peer -> peer.setClockAhead(Duration.ofMillis(aheadMillis.get(peer.index()))));
        simulation.run(ADAPTATION);
        pay(run, "driftedClocks");

        simulation.peers().forEach(simulation::crash);
        simulation.peers().forEach(simulation::start);
        simulation.run(ADAPTATION);
        pay(run, "restarted");
        run.paymentLoad().start();
        run.expectAgreement();
    }

    private static void pay(ScenarioRun run, String figure) {
        Simulation simulation = run.simulation();
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < PAYMENTS; i++) {
            // Tips may differ: after a slow write, the last empty block can have a rival.
            run.expect(
                    simulation.runUntil(
                            () -> RuleCommands.holdsEverywhere(
                                    run, view -> view.rules().isResting()),
                            Duration.ofMillis(SLOT_MILLIS),
                            ADAPTATION),
                    "the network does not come to rest");
            long intoSlot = simulation.elapsed().toMillis() % SLOT_MILLIS;
            simulation.run(Duration.ofMillis(SLOT_MILLIS - intoSlot + i * SLOT_MILLIS / PAYMENTS));
            seconds.add(RuleCommands.slotsToFinal(run, run.honest().get(i % run.founders())) * Slots.MILLIS / 1e3);
        }
        Distribution all = new Distribution(seconds);
        run.measure(figure + "MedianSeconds", all.median());
        run.measure(figure + "MaxSeconds", all.max());
        run.expect(
                all.median() <= MEDIAN_SECONDS_MAX && all.max() <= SECONDS_MAX,
                figure + ": final after " + all.median() + " s, and " + all.max() + " s at most");
    }
}
