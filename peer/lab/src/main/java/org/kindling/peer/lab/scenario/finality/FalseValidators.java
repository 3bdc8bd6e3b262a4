package org.kindling.peer.lab.scenario.finality;

import java.util.LinkedHashMap;
import java.util.Map;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Voting;

public final class FalseValidators extends Scenario {
    private static final int SLOTS = 100;
    private static final long BLOCKS_TO_EVIDENCE_MAX = 3;

    /** Counts the blocks from the moment a peer can prove a double vote until the proof is in a block. */
    private static final class EvidenceDelays implements StepListener {
        private final Map<PublicKey, Long> provableAt = new LinkedHashMap<>();
        private final Map<PublicKey, Long> provenAfter = new LinkedHashMap<>();

        @Override
        public void reported(ObservedStep observedStep, Fact fact) {
            PeerView view = observedStep.peer().view().orElseThrow();
            if (fact instanceof VotingFact.Guilty guilty) {
                provableAt.putIfAbsent(guilty.validator(), view.head().height().value());
            } else if (fact instanceof Fact.TipChanged tip) {
                view.block(tip.block()).ifPresent(this::note);
            }
        }

        private void note(Block block) {
            for (TwoVotes proof : block.votes().guilt()) {
                long provable = provableAt.getOrDefault(proof.validator(), 0L);
                provenAfter.putIfAbsent(proof.validator(), block.height().value() - provable);
            }
        }
    }

    public FalseValidators() {
        super(
                "false-validators",
                10,
                "Almost a third of the validators vote or propose twice, withhold and invent; no conflict may become final, and proof of each double vote must be in a block within three blocks.",
                Voting.Stall.WAIT);
    }

    @Override
    public int liars(int peers) {
        return (peers - 1) / 3;
    }

    @Override
    public void execute(ScenarioRun run) {
        EvidenceDelays evidenceDelays = new EvidenceDelays();
        run.simulation().addListener(evidenceDelays);
        run.bootstrap(5, 1);
        long slotBefore = Slots.latest(run).last().slot().value();
        run.simulation().run(Slots.of(SLOTS));
        long liars = run.untrustedPeers().nodes().size();
        long finalSlots = Slots.latest(run).last().slot().value() - slotBefore;
        long slowest = evidenceDelays.provenAfter.values().stream()
                .mapToLong(Long::longValue)
                .max()
                .orElse(0);
        awaitInventedState(run, liars);
        run.measure("liars", liars);
        run.measure("proven", evidenceDelays.provenAfter.size());
        run.measure("blocksToEvidence", slowest);
        run.measure("finalSlots", finalSlots);
        long twoVotes = (liars + 1) / 2;
        run.expect(
                evidenceDelays.provenAfter.size() == twoVotes,
                evidenceDelays.provenAfter.size() + " validators are proven to have voted twice, but " + twoVotes
                        + " did");
        run.expect(slowest <= BLOCKS_TO_EVIDENCE_MAX, "the proof of a double vote took " + slowest + " blocks");
        run.expect(finalSlots >= SLOTS / 2, "only " + finalSlots + " of " + SLOTS + " slots became final");
        run.expectAgreement();
        run.expectFault("lie-height");
        run.expectFault("lie-vote");
        run.expectFault("lie-twin");
        run.expectFault("lie-withheld");
        if (liars > 1) {
            run.expectFault("lie-state");
        }
    }

    /** Waits until a validator that invents states has had its turn to make a block. */
    private static void awaitInventedState(ScenarioRun run, long liars) {
        run.simulation()
                .runUntil(
                        () -> liars < 2 || run.simulation().faultCounts().of("lie-state") > 0,
                        Slots.of(1),
                        Slots.of(SLOTS));
    }
}
