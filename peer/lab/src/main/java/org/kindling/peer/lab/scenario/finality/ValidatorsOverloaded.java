package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.peer.lab.scenario.measure.SubmissionDelays;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Voting;

/** Bandwidth is the scarce resource, because computations take no virtual time in proportion to their size. */
public final class ValidatorsOverloaded extends Scenario {
    private static final Payload RECORD = new Payload.Inscription(Bytes.wrap(new byte[8 * 1024]));
    /** Between two submissions to one peer. */
    private static final Duration PAUSE = Duration.ofMillis(25);

    private static final int SLOTS = 40;
    private static final double PACE_MIN = 0.9;
    private static final double SLOTS_TO_FINAL_MAX = 6;

    private final long uplinkBytesPerSecond;

    private ValidatorsOverloaded(String name, long uplinkBytesPerSecond, String sentence) {
        super(name, 4, sentence, Voting.Stall.WAIT);
        this.uplinkBytesPerSecond = uplinkBytesPerSecond;
    }

    public static ValidatorsOverloaded onOrdinaryLinks() {
        return new ValidatorsOverloaded(
                "validators-overloaded",
                500_000,
                "Clients submit far more than the links can carry; the excess must be refused, blocks must keep their pace, and accepted transactions must become final soon.");
    }

    public static ValidatorsOverloaded onSlowLinks() {
        return new ValidatorsOverloaded(
                "validators-on-slow-links",
                125_000,
                "Clients overload uplinks of 1 Mbit/s, on which a full block takes three slots; blocks must keep their pace, and accepted transactions must become final soon.");
    }

    @Override
    public NetworkConditions networkConditions() {
        return NetworkConditions.fair().withBandwidth(uplinkBytesPerSecond);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(10, 1);
        SubmissionDelays submissions = new SubmissionDelays();
        simulation.addListener(submissions);
        long before = run.height();
        Duration end = simulation.elapsed().plus(Slots.of(SLOTS));
        while (simulation.elapsed().compareTo(end) < 0) {
            for (LabPeer peer : run.honest()) {
                run.paymentLoad().submit(peer, RECORD);
            }
            simulation.run(PAUSE);
        }
        double pace = (run.height() - before) / (double) SLOTS;
        run.measure("pace", pace);
        run.expect(pace >= PACE_MIN, "only " + pace + " of the slots have a block");
        run.paymentLoad().stop();
        simulation.runUntil(() -> submissions.waiting() == 0, Slots.of(1), Slots.of(SLOTS));
        report(run, submissions);
        run.expectAgreement();
    }

    private static void report(ScenarioRun run, SubmissionDelays submissions) {
        run.measure("refused", submissions.refused());
        run.measure("finalPerSlot", submissions.delays().size() / (double) SLOTS);
        run.expect(submissions.refused() > 0, "no submission was refused");
        run.expect(submissions.waiting() == 0, submissions.waiting() + " accepted transactions are not final");
        if (!submissions.delays().isEmpty()) {
            Distribution slots = new Distribution(
                    submissions.delays().stream().map(Slots::in).toList());
            run.measure("slotsToFinalMedian", slots.median());
            run.measure("slotsToFinalP99", slots.quantile(0.99));
            run.expect(
                    slots.quantile(0.99) <= SLOTS_TO_FINAL_MAX,
                    "99 % of the transactions are final only after " + slots.quantile(0.99) + " slots, at most "
                            + SLOTS_TO_FINAL_MAX);
        }
    }
}
