package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.ledger.Voting;

public final class ValidatorsGone extends Scenario {
    private static final double SHARE = 0.8;
    private static final int GAP_SLOTS_MAX = 3;
    private static final double PACE_MIN = 0.7;
    private static final int CHECKPOINTS_TO_FINAL_MAX = 3;
    private static final Duration POLL = Duration.ofMillis(100);

    private final Duration outage;

    private ValidatorsGone(String name, Duration outage) {
        super(
                name,
                10,
                "Four of five validators crash for " + outage.toMinutes()
                        + " minutes; blocks must continue, final blocks must stay, and once the validators return finality must resume within three checkpoints.",
                Voting.Stall.WAIT);
        this.outage = outage;
    }

    public static ValidatorsGone forAMinute() {
        return new ValidatorsGone("validators-gone-for-a-minute", Duration.ofMinutes(1));
    }

    public static ValidatorsGone forAnHour() {
        return new ValidatorsGone("validators-gone-for-an-hour", Duration.ofHours(1));
    }

    public static ValidatorsGone forADay() {
        return new ValidatorsGone("validators-gone-for-a-day", Duration.ofDays(1));
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(10, 1);
        simulation.run(Duration.ofSeconds(20));
        Crashes.atRandom(simulation, SHARE);
        Instant crashTime = simulation.now();
        simulation.run(Slots.of(2));
        PeerView.Finality before = Slots.latest(run);

        runOutage(run, crashTime);

        PeerView.Finality during = Slots.latest(run);
        run.expect(
                during.last().equals(before.last()),
                "a checkpoint became final without two thirds of the votes: " + during.last());
        run.expect(during.isStalled(), "no peer reports that finality has stalled");
        Slots.expectStillFinal(run, before);
        restartValidators(run, before);
        run.expectAgreement();
        run.expectFault("peer-killed");
    }

    private void runOutage(ScenarioRun run, Instant crashTime) {
        Simulation simulation = run.simulation();
        long from = run.height();
        simulation.run(outage);
        long grown = run.height() - from;
        double pace = grown / Slots.in(outage);
        run.measure("paceDuring", pace);
        run.expect(pace >= PACE_MIN, "blocks come at " + pace + " of the nominal rate");
        double gap = longestGap(run.factRecorder().blocksProduced(), crashTime);
        run.measure("longestGapSlots", gap);
        run.expect(gap <= GAP_SLOTS_MAX, "no block was produced for " + gap + " slots");
    }

    private static double longestGap(List<Instant> blocks, Instant from) {
        Instant last = from;
        Duration longest = Duration.ZERO;
        for (Instant block : blocks) {
            if (block.isAfter(from)) {
                Duration gap = Duration.between(last, block);
                longest = gap.compareTo(longest) > 0 ? gap : longest;
                last = block;
            }
        }
        return Slots.in(longest);
    }

    /** Restarts the validators. Checkpoints count from the moment the last of them has caught up and may sign again. */
    private static void restartValidators(ScenarioRun run, PeerView.Finality before) {
        Simulation simulation = run.simulation();
        Crashes.shuffledStopped(simulation).forEach(simulation::start);
        Instant restartTime = simulation.now();
        boolean isOneTip = simulation.runUntil(() -> run.tips() == 1, POLL, Duration.ofMinutes(10));
        run.measure("caughtUpSeconds", ScenarioRun.seconds(Duration.between(restartTime, simulation.now())));
        run.expect(isOneTip, "the validators do not catch up");
        Instant caughtUp = simulation.now();
        boolean isFinal = Slots.awaitFinalAfter(run, before, POLL, Duration.ofMinutes(10));
        long checkpoints = Slots.at(simulation.now()) - Slots.at(caughtUp);
        run.measure("checkpointsToFinal", checkpoints);
        run.expect(
                isFinal && checkpoints <= CHECKPOINTS_TO_FINAL_MAX,
                "after the restart it takes " + checkpoints + " checkpoints until a block is final");
        Slots.expectStillFinal(run, before);
    }
}
