package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.Contradictions;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.ledger.Voting;

/**
 * A late founding and a lost disk look the same to a copied key; only the other validators can tell them apart. With an
 * odd seed, these have no direct links.
 */
public final class CopiedKeys extends Scenario {
    private static final int FOLLOWERS = 2;
    private static final int PAUSE_SLOTS_MAX = 30;

    /** Longer than a network counts as young, and than a copied key listens. */
    private static final Duration PHASE = Slots.of(40);

    private static final Duration CALM = Duration.ofMinutes(3);
    private static final long BAN_MILLIS = 86_400_000;

    public CopiedKeys() {
        super(
                "copied-keys",
                6,
                "Validators with copied keys found a network late, without an operator. Then one loses its disk beside a peer that has none of its votes, and must stay silent until the others return.");
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return new ConsensusSetup(peers - FOLLOWERS, Slots.MILLIS, Voting.Stall.WAIT);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        SplittableRandom random = simulation.random().stream("faults");
        Contradictions contradictions = new Contradictions();
        simulation.addListener(contradictions);
        List<LabPeer> peers = List.copyOf(simulation.peers());
        List<LabPeer> validators = peers.subList(0, peers.size() - FOLLOWERS);
        LabPeer last = validators.getLast();
        LabPeer stale = peers.getLast();
        if (simulation.seed() % 2 != 0) {
            keepApart(simulation, validators);
        }
        validators.forEach(peer -> peer.disk().startFromCopiedKeys());
        simulation.run(PHASE);

        // The stale follower stays without blocks, or gets those from before the start of the last validator.
        boolean hasStaleBlocks = random.nextBoolean();
        List<LabPeer> first = peers.stream()
                .filter(peer -> !peer.equals(last) && (hasStaleBlocks || !peer.equals(stale)))
                .toList();
        run.startPeers(first, Slots.of(random.nextDouble() * PAUSE_SLOTS_MAX));
        simulation.run(PHASE);
        if (hasStaleBlocks) {
            simulation.crash(stale);
        }
        simulation.start(last);
        expectAllToVote(run, "after the founding");
        run.paymentLoad().start();
        simulation.every(Slots.of(5), run.paymentLoad()::payOnce);
        simulation.run(PHASE);

        simulation.living().forEach(simulation::crash);
        OrphanedPayments orphans = new OrphanedPayments(run);
        orphans.noteThoseOf(last);
        last.disk().startFromCopiedKeys();
        simulation.start(stale);
        simulation.start(last);
        simulation.run(PHASE);
        run.expect(!last.view().orElseThrow().links().isEmpty(), "the lost disk has no link");
        LastSigned signed = last.view().orElseThrow().ownValidator().signed();
        run.expect(signed.equals(LastSigned.NOTHING), "without other validators it has signed " + signed);

        peers.stream().filter(peer -> !peer.isAlive()).forEach(simulation::start);
        orphans.findDestroyed();
        expectAllToVote(run, "after the loss");
        run.measure("destroyedPayments", orphans.repeatDestroyed());
        run.expectAgreement();
        run.expect(contradictions.validators().isEmpty(), "contradicting votes of " + contradictions.validators());
    }

    private static void keepApart(Simulation simulation, List<LabPeer> validators) {
        simulation.addListener(new StepListener() {
            @Override
            public void started(LabPeer peer) {
                if (validators.contains(peer)) {
                    validators.stream()
                            .filter(other -> !other.equals(peer))
                            .map(other -> new Instruction.Ban(other.node().hex(), "no direct link", BAN_MILLIS))
                            .forEach(ban -> simulation.after(Duration.ZERO, () -> simulation.instruct(peer, ban)));
                }
            }
        });
    }

    private static void expectAllToVote(ScenarioRun run, String when) {
        run.expect(
                run.simulation().runUntil(() -> ValidatorsLoseDisks.doAllVote(run), Slots.of(1), CALM),
                "not all validators vote " + when + ": " + ValidatorsLoseDisks.waits(run));
    }
}
