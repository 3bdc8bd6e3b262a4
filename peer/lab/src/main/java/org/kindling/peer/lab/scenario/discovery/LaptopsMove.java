package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.identity.Endpoint;

public final class LaptopsMove extends Scenario {
    private static final int LAPTOPS = 5;
    private static final Duration BETWEEN_MOVES = Duration.ofMinutes(3);
    private static final Duration LINKED_WITHIN = Duration.ofSeconds(15);
    private static final int LINKS_MIN = 4;
    private static final int PORT = 7_000;

    public LaptopsMove() {
        super(
                "laptops-move",
                20,
                "Five laptops change their address twice; within 15 seconds each must have four links again and advertise its new address.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(2, 0.5);
        List<LabPeer> laptops = new ArrayList<>();
        for (int i = 0; i < LAPTOPS; i++) {
            PeerPlan plan = run.participants()
                    .newcomer(run.simulation().peers().size(), List.of(ScenarioRun.TRACKER), List.of())
                    .advertising(List.of());
            laptops.add(run.add(plan, Peer::new));
        }
        run.startPeers(laptops);

        double slowestSeconds = 0;
        for (int place = 1; place <= 2; place++) {
            run.simulation().run(BETWEEN_MOVES);
            for (int i = 0; i < LAPTOPS; i++) {
                Endpoint endpoint = new Endpoint("2" + place + "." + i + ".1.1", PORT);
                slowestSeconds = Math.max(slowestSeconds, move(run, laptops.get(i), endpoint));
            }
        }

        run.measure("slowestMoveSeconds", slowestSeconds);
        run.expectAgreement();
        run.expectFault("address-changed");
    }

    /** @return virtual seconds until the laptop was connected again */
    private static double move(ScenarioRun run, LabPeer laptop, Endpoint endpoint) {
        Duration from = run.simulation().elapsed();
        run.simulation().move(laptop, endpoint);
        boolean isBack =
                run.simulation().runUntil(() -> isConnected(laptop, endpoint), Duration.ofMillis(100), LINKED_WITHIN);
        PeerView view = laptop.view().orElseThrow();
        run.expect(
                isBack,
                "15 s after its move to " + endpoint + " " + laptop + " has "
                        + view.links().size() + " links and advertises "
                        + view.self().endpoints());
        return ScenarioRun.seconds(run.simulation().elapsed().minus(from));
    }

    private static boolean isConnected(LabPeer laptop, Endpoint endpoint) {
        PeerView view = laptop.view().orElseThrow();
        return view.links().size() >= LINKS_MIN && view.self().endpoints().equals(List.of(endpoint));
    }
}
