package org.kindling.peer.lab.scenario;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.rules.RuleCommands;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;

/**
 * In a network that rests, a copy of a validator key starts on an empty disk during a payment. The original runs, and
 * one link has a clock that is ahead.
 */
@Tag("processes")
final class SecondSignerStory {
    @Seeds(8)
    void theCopyStaysSilentAndReportsTheOriginalAtTheNextPayment(long seed) {
        ScenarioAssert.passes(new CopyAtRest(), seed, 4);
    }

    private static final class CopyAtRest extends Scenario {
        private static final int AHEAD_SLOTS = 200;
        private static final int REST_SLOTS = 1_800;
        private static final int OLD_SLOTS = 40;
        private static final int PAUSE_SLOTS = 20;

        CopyAtRest() {
            super("copy-at-rest", 4, "The copy of a key stays silent.", Voting.Stall.WAIT);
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
            List<LabPeer> validators = List.copyOf(simulation.peers());
            LabPeer fast = run.addMiner(0);
            fast.setClockAhead(Slots.of(AHEAD_SLOTS));
            simulation.start(fast);
            simulation.run(Slots.of(OLD_SLOTS));
            LabPeer copy = run.addClone(validators.get(0), List.of(fast, validators.get(1), validators.get(2)));

            pay(run);
            simulation.run(Slots.of(simulation.random().stream("start").nextDouble(3)));
            simulation.start(copy);
            simulation.run(Slots.of(PAUSE_SLOTS));
            run.expect(copy.isLinkedTo(fast), "the copy has no link to the fast clock");
            run.expect(
                    own(copy).hasTwin() || own(copy).historyWait() != PeerView.HistoryWait.NONE, "the copy may sign");

            pay(run);
            simulation.run(Slots.of(PAUSE_SLOTS));
            run.expect(own(copy).hasTwin(), "the copy does not report the original");
        }

        private static void pay(ScenarioRun run) {
            run.paymentLoad().start();
            run.paymentLoad().payOnce();
            run.paymentLoad().stop();
        }

        private static PeerView.OwnValidator own(LabPeer peer) {
            return peer.view().orElseThrow().ownValidator();
        }
    }
}
