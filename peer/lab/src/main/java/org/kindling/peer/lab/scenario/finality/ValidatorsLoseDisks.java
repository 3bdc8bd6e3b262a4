package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.lab.engine.LabDisk;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.Contradictions;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.Shuffle;
import org.kindling.protocol.ledger.Voting;

/**
 * Validators lose their disks, or have them restored from backups, several times, partly while all validators are down,
 * and partly return without a link. No validator may contradict itself, and all must vote again without help,
 * unless the losses overlap so that more than two thirds lack their history. Then the advised take-over must work.
 */
public final class ValidatorsLoseDisks extends Scenario {
    private static final int LOSSES_MAX = 4;
    private static final int BACKUP_SLOTS_MAX = 60;
    private static final int PAUSE_SLOTS_MAX = 30;
    private static final int ISOLATED_SLOTS_MAX = 30;
    private static final Duration CALM = Duration.ofMinutes(3);

    public ValidatorsLoseDisks() {
        super(
                "validators-lose-disks",
                5,
                "Validators lose their disks or restore old backups; none may sign contradicting votes, and all must vote again, without help while a third knows its history.");
    }

    /** The last peer only follows. */
    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return new ConsensusSetup(peers - 1, Slots.MILLIS, Voting.Stall.WAIT);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        SplittableRandom random = simulation.random().stream("faults");
        Contradictions contradictions = new Contradictions();
        simulation.addListener(contradictions);
        run.bootstrap(40, 0.2);
        int losses = random.nextInt(1, LOSSES_MAX + 1);
        OrphanedPayments orphans = new OrphanedPayments(run);
        boolean needsOperator = false;
        for (int i = 0; i < losses; i++) {
            replaceDisks(run, random, orphans);
            orphans.findDestroyed();
            List<LabPeer> waiting = withoutHistory(run);
            run.expect(waiting.stream().allMatch(peer -> peer.disk().replacements() > 0), "an intact validator waits");
            needsOperator = 3 * waiting.size() > 2 * validators(run).size();
            simulation.run(Slots.of(random.nextDouble() * PAUSE_SLOTS_MAX));
        }
        boolean doAllVote = simulation.runUntil(() -> doAllVote(run), Slots.of(1), CALM);
        if (!doAllVote && needsOperator) {
            run.measure("takeOvers", withoutHistory(run).size());
            withoutHistory(run).forEach(peer -> takeOver(run, peer));
            doAllVote = simulation.runUntil(() -> doAllVote(run), Slots.of(1), CALM);
        }
        run.measure("destroyedPayments", orphans.repeatDestroyed());
        run.expect(doAllVote, "not all validators vote again: " + waits(run));
        run.expectAgreement();
        run.expect(contradictions.validators().isEmpty(), "contradicting votes of " + contradictions.validators());
        run.expectFault("peer-killed");
    }

    private static List<LabPeer> withoutHistory(ScenarioRun run) {
        return validators(run).stream()
                .filter(peer -> peer.view().orElseThrow().ownValidator().historyWait() != PeerView.HistoryWait.NONE)
                .toList();
    }

    static void takeOver(ScenarioRun run, LabPeer peer) {
        List<Remedy> advice = peer.view().orElseThrow().remedies();
        run.expect(advice.contains(Remedy.of(Remedy.Kind.TAKE_OVER)), peer + " advises no take-over: " + advice);
        run.simulation().crash(peer);
        peer.disk().takeOver();
        run.simulation().start(peer);
    }

    /** Replaces the disks of less than two thirds of the validators, also before earlier losses are overcome. */
    private static void replaceDisks(ScenarioRun run, SplittableRandom random, OrphanedPayments orphans) {
        Simulation simulation = run.simulation();
        List<LabPeer> validators = validators(run);
        List<LabPeer> chosen = new ArrayList<>(validators);
        Shuffle.inPlace(chosen, random);
        List<LabPeer> affected = List.copyOf(chosen.subList(0, 1 + random.nextInt((2 * validators.size() - 1) / 3)));
        List<LabDisk.Backup> backups =
                affected.stream().map(peer -> peer.disk().backup()).toList();
        simulation.run(Slots.of(random.nextDouble() * BACKUP_SLOTS_MAX));
        boolean isOutage = random.nextInt(4) == 0;
        List<LabPeer> crashed = isOutage ? validators : affected;
        crashed.forEach(simulation::crash);
        affected.forEach(orphans::noteThoseOf);
        for (int i = 0; i < affected.size(); i++) {
            if (random.nextBoolean()) {
                affected.get(i).disk().lose();
            } else {
                affected.get(i).disk().restore(backups.get(i));
            }
        }
        simulation.run(Slots.of(random.nextDouble() * PAUSE_SLOTS_MAX));
        if (random.nextInt(3) == 0) {
            simulation
                    .network()
                    .split(index -> affected.contains(simulation.peers().get(index)) ? index + 1 : 0);
            simulation.after(Slots.of(random.nextDouble() * ISOLATED_SLOTS_MAX), simulation.network()::heal);
        }
        crashed.forEach(simulation::start);
    }

    private static List<LabPeer> validators(ScenarioRun run) {
        return run.honest().stream()
                .filter(peer -> peer.view()
                        .orElseThrow()
                        .ownValidator()
                        .key()
                        .equals(peer.plan().validator().publicKey()))
                .filter(peer -> run.participants()
                        .spec()
                        .voting()
                        .validators()
                        .contains(peer.plan().validator().publicKey()))
                .toList();
    }

    static boolean doAllVote(ScenarioRun run) {
        PeerView.Turnout turnout =
                run.honest().get(0).view().orElseThrow().turnout(run.honest().size());
        return turnout.votedLately() == 1
                && turnout.validators()
                        == run.participants()
                                .spec()
                                .voting()
                                .validators()
                                .keys()
                                .size();
    }

    static List<String> waits(ScenarioRun run) {
        return validators(run).stream()
                .map(peer -> {
                    PeerView.OwnValidator own = peer.view().orElseThrow().ownValidator();
                    return peer + " waits for " + own.historyWait() + ", " + own.signed();
                })
                .toList();
    }
}
