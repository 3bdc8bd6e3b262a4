package org.kindling.peer.lab.scenario.general;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.fault.WithholdingPeer;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.identity.Door;

public final class WithheldBlocks extends Scenario {
    /** Two more than a peer dials, so that the first extra link may lead to another withholder. */
    private static final int WITHHOLDERS = 18;

    private static final int OUTBOUND = 16;
    private static final int DOORS = 4;
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration CAPTURE_MAX = Duration.ofMinutes(1);
    private static final Duration SEARCH_MAX = Duration.ofMinutes(3);
    private static final double SECONDS_MAX = 60;

    public WithheldBlocks() {
        super(
                "withheld-blocks",
                24,
                "All outbound neighbours of a peer withhold blocks from it; it must notice its stale tip, open another link and have the true tip within 60 seconds.");
    }

    @Override
    public void execute(ScenarioRun run) {
        AtomicBoolean isWithholding = new AtomicBoolean();
        run.bootstrap(5, 1);
        LabPeer victim = capture(run, isWithholding::get);
        long links = victim.links(Direction.OUTBOUND);
        run.expect(links == OUTBOUND, "the victim has " + links + " outbound links instead of " + OUTBOUND);
        run.expect(
                run.honest().stream().noneMatch(other -> isLinked(victim, other)),
                "the victim has a link to an honest peer");

        isWithholding.set(true);
        run.simulation().network().heal();
        long before = height(victim);
        Duration from = run.simulation().elapsed();
        boolean isFound = run.simulation()
                .runUntil(() -> height(victim) > before && height(victim) >= honestHeight(run), POLL, SEARCH_MAX);
        double seconds = ScenarioRun.seconds(run.simulation().elapsed().minus(from));
        run.measure("tipFoundSeconds", seconds);
        run.expect(
                isFound && seconds <= SECONDS_MAX,
                "the victim had the true tip only after " + seconds + " s, at most " + SECONDS_MAX);
        run.expectAgreement();
        run.expectFault("block-withheld");
    }

    /** Starts the victim while a partition keeps it with the withholders, so that all its links lead to them. */
    private LabPeer capture(ScenarioRun run, BooleanSupplier isWithholding) {
        int first = run.simulation().peers().size();
        List<LabPeer> withholders = new ArrayList<>();
        List<Door> doors = doors(run.honest());
        for (int i = 0; i < WITHHOLDERS; i++) {
            withholders.add(run.addUntrusted(
                    run.participants().newcomer(first + i, doors),
                    (setup, recovered, now) -> new WithholdingPeer(
                            new Peer(setup, recovered, now),
                            isWithholding,
                            run.simulation().faultCounts())));
        }
        run.startPeers(withholders);
        run.simulation().run(Duration.ofSeconds(10));
        LabPeer victim = run.add(run.participants().unreachable(first + WITHHOLDERS, doors(withholders)), Peer::new);
        run.simulation().network().split(index -> index < first ? 0 : 1);
        run.simulation().start(victim);
        run.simulation().runUntil(() -> victim.links(Direction.OUTBOUND) >= OUTBOUND, POLL, CAPTURE_MAX);
        return victim;
    }

    private static List<Door> doors(List<LabPeer> peers) {
        return peers.stream()
                .limit(DOORS)
                .map(peer -> new Door(peer.node(), peer.plan().endpoint()))
                .toList();
    }

    private static boolean isLinked(LabPeer peer, LabPeer other) {
        return peer.view().map(PeerView::links).orElse(List.of()).stream()
                .anyMatch(link -> link.node().equals(other.node()));
    }

    private static long height(LabPeer peer) {
        return peer.view().orElseThrow().head().height().value();
    }

    private static long honestHeight(ScenarioRun run) {
        return run.honest().stream().mapToLong(WithheldBlocks::height).max().orElse(0);
    }
}
