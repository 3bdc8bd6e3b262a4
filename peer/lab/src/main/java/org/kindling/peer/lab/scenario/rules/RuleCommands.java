package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.RuleStatus;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;

/** What {@code kindling network upgrade} does, and what the scenarios ask about rules. */
public final class RuleCommands {
    private static final int BLOCKS_AHEAD = 8;

    private RuleCommands() {}

    /** Approves these rules at a running peer, joining a proposal for them if there is one. */
    public static void approve(LabPeer place, KeyPair key, RuleSet rules, Height from) {
        PeerView view = place.view().orElseThrow();
        RuleStatus status = view.rules();
        RuleChange.Content content = status.proposals().stream()
                .map(proposal -> proposal.change().content())
                .filter(proposed -> proposed.rules().equals(rules))
                .findFirst()
                .orElseGet(() -> new RuleChange.Content(view.network(), status.sequence(), rules, from));
        Simulation simulation = place.simulation();
        simulation.instruct(
                place,
                new Instruction.Propose(
                        RuleChange.proposed(content, key, simulation.now().toEpochMilli())));
    }

    /** The latest version, with rests of so many slots; none for 0. */
    public static RuleSet resting(long slots) {
        return new RuleSet(RuleSet.LATEST_VERSION, slots * Slots.MILLIS);
    }

    /** Limits with which peers take snapshots in short runs, too. */
    public static Limits withEarlySnapshots(Limits usual) {
        Limits.Sync sync = usual.sync();
        return usual.withChain(usual.chain().with(to -> to.waitingBlocksMax = BLOCKS_AHEAD))
                .withSync(new Limits.Sync(
                        BLOCKS_AHEAD / 2,
                        BLOCKS_AHEAD,
                        sync.blockTimeoutMillisMin(),
                        sync.blockTimeoutMillisMax(),
                        sync.headersTimeoutMillis(),
                        2 * BLOCKS_AHEAD));
    }

    /** Waits until no peer lacks blocks below a snapshot. */
    public static void expectHistories(ScenarioRun run) {
        run.expect(
                run.simulation()
                        .runUntil(
                                () -> holdsEverywhere(
                                        run, view -> !view.history().hasGap()),
                                Slots.of(1),
                                Slots.of(150)),
                "a peer does not fetch the history below its snapshot");
    }

    static boolean holdsEverywhere(ScenarioRun run, Predicate<PeerView> condition) {
        return run.honest().stream().allMatch(peer -> condition.test(peer.view().orElseThrow()));
    }

    /** Waits until all peers rest on the same block. */
    static void expectRest(ScenarioRun run) {
        boolean isResting = run.simulation()
                .runUntil(
                        () -> run.tips() == 1
                                && holdsEverywhere(run, view -> view.rules().isResting()),
                        Slots.of(0.5),
                        Slots.of(150));
        run.expect(isResting, "the network does not come to rest");
    }

    /**
     * Pays once at this peer, and waits until the payment is final there.
     *
     * @return the slots that it took
     */
    static double slotsToFinal(ScenarioRun run, LabPeer peer) {
        Simulation simulation = run.simulation();
        PeerView view = peer.view().orElseThrow();
        long before = view.head().height().value();
        Duration from = simulation.elapsed();
        run.expect(
                run.paymentLoad()
                        .submit(peer, new Payload.Notarisation(view.head().block())),
                "the payment could not be submitted");
        boolean isFinal = simulation.runUntil(
                () -> LongStream.rangeClosed(
                                before + 1, view.finality().lastHeight().value())
                        .anyMatch(height ->
                                view.headerAt(Height.of(height)).orElseThrow().transactionCount() > 0),
                Slots.of(0.01),
                Slots.of(50));
        run.expect(isFinal, "a payment does not become final");
        return Slots.in(simulation.elapsed().minus(from));
    }
}
