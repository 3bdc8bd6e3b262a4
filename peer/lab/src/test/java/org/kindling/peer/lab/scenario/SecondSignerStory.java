package org.kindling.peer.lab.scenario;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.protocol.ledger.Voting;

/** A copy of a validator key starts on an empty disk while the original votes. */
@Tag("processes")
final class SecondSignerStory {
    @Seeds(3)
    void aLinkWhoseClockIsAheadDoesNotLetTheCopySign(long seed) {
        ScenarioAssert.passes(new BesideAFastClock(), seed, 4);
    }

    private static final class BesideAFastClock extends Scenario {
        private static final int AHEAD_SLOTS = 100;

        BesideAFastClock() {
            super("copy-beside-a-fast-clock", 4, "The copy of a key stays silent.", Voting.Stall.WAIT);
        }

        @Override
        public void execute(ScenarioRun run) {
            Simulation simulation = run.simulation();
            run.bootstrap(40, 0.05);
            List<LabPeer> validators = List.copyOf(simulation.peers());
            LabPeer fast = run.addMiner(0);
            fast.setClockAhead(Slots.of(AHEAD_SLOTS));
            simulation.start(fast);
            LabPeer copy = run.addClone(validators.get(0), List.of(fast, validators.get(1), validators.get(2)));
            simulation.start(copy);

            boolean isLinked = simulation.runUntil(() -> copy.isLinkedTo(fast), Slots.of(0.1), Slots.of(2));
            boolean maySign = simulation.runUntil(
                    () -> copy.view().orElseThrow().ownValidator().historyWait() == PeerView.HistoryWait.NONE,
                    Slots.of(1),
                    Slots.of(AHEAD_SLOTS / 2));

            run.expect(isLinked, "the copy has no link to the fast clock");
            run.expect(!maySign, "the copy takes its history for complete");
            run.expect(
                    simulation.runUntil(
                            () -> copy.view().orElseThrow().ownValidator().hasTwin(),
                            Slots.of(1),
                            Slots.of(AHEAD_SLOTS)),
                    "the copy never reports the original");
        }
    }
}
