package org.kindling.peer.lab.scenario;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.rules.RuleCommands;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;

/** In a network that rests, a copy of a validator key starts on an empty disk while the original runs. */
@Tag("processes")
final class SecondSignerStory {
    @Seeds(3)
    void aFollowerWhoseClockIsAheadDoesNotHideTheOriginal(long seed) {
        ScenarioAssert.passes(new BesideAFastClock(false), seed, 4);
    }

    @Seeds(3)
    void aValidatorWhoseClockIsAheadDoesNotLetTheCopySign(long seed) {
        ScenarioAssert.passes(new BesideAFastClock(true), seed, 4);
    }

    private static final class BesideAFastClock extends Scenario {
        private static final int AHEAD_SLOTS = 200;
        private static final int REST_SLOTS = 1_800;
        private static final int OLD_SLOTS = 40;
        private static final int PAUSE_SLOTS = 20;
        private static final int PAYMENTS = 5;

        private final boolean isValidatorFast;

        BesideAFastClock(boolean isValidatorFast) {
            super("copy-beside-a-fast-clock", 4, "The copy of a key stays silent.", Voting.Stall.WAIT);
            this.isValidatorFast = isValidatorFast;
        }

        @Override
        public NetworkSpec spec(NetworkSpec usual) {
            return usual.with(RuleCommands.resting(REST_SLOTS));
        }

        @Override
        public void execute(ScenarioRun run) {
            Simulation simulation = run.simulation();
            run.bootstrap(10, 1);
            run.paymentLoad().stop();
            simulation.run(Slots.of(OLD_SLOTS));
            List<LabPeer> validators = List.copyOf(simulation.peers());
            LabPeer fast = isValidatorFast ? validators.get(3) : run.addMiner(0);
            if (fast.isAlive()) {
                simulation.crash(fast);
            }
            fast.setClockAhead(Slots.of(AHEAD_SLOTS));
            simulation.start(fast);
            LabPeer copy = run.addClone(validators.get(0), List.of(fast, validators.get(1), validators.get(2)));
            simulation.start(copy);
            run.expect(
                    simulation.runUntil(() -> copy.isLinkedTo(fast), Slots.of(0.1), Slots.of(2)),
                    "the copy has no link to the fast clock");

            long before = run.height();
            for (int i = 0; i < PAYMENTS; i++) {
                simulation.run(Slots.of(PAUSE_SLOTS));
                run.expect(
                        own(copy).hasTwin() || own(copy).historyWait() != PeerView.HistoryWait.NONE,
                        "the copy may sign after " + i + " payments");
                run.paymentLoad().start();
                run.paymentLoad().payOnce();
                run.paymentLoad().stop();
            }
            simulation.run(Slots.of(PAUSE_SLOTS));
            run.expect(run.height() >= before + PAYMENTS, "the payments have not ended the rest");
            run.expect(isValidatorFast || own(copy).hasTwin(), "the copy does not report the original");
        }

        private static PeerView.OwnValidator own(LabPeer peer) {
            return peer.view().orElseThrow().ownValidator();
        }
    }
}
