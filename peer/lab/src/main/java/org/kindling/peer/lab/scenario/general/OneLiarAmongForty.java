package org.kindling.peer.lab.scenario.general;

import java.time.Duration;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.fault.LyingPeer;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.identity.NodeId;

public final class OneLiarAmongForty extends Scenario {
    private static final Duration ATTACK = Duration.ofSeconds(100);

    public OneLiarAmongForty() {
        super(
                "one-liar-among-forty",
                40,
                "One peer sends forged blocks, transactions and records without pause; no peer may accept any, and only the forger may lose its links.");
    }

    @Override
    public int liars(int peers) {
        return 1;
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(2, 1);
        run.simulation().run(ATTACK);

        NodeId liarNode = run.untrustedPeers().nodes().iterator().next();
        long linksToLiar =
                run.honest().stream().filter(peer -> isLinked(peer, liarNode)).count();
        int penalisedBy = run.factRecorder().penalisedBy(liarNode);
        run.measure("penalisedBy", penalisedBy);
        run.measure("linksToLiar", linksToLiar);
        run.expect(penalisedBy > 0, "no peer penalised the Byzantine peer");
        run.expect(linksToLiar == 0, linksToLiar + " honest peers still have a link to the Byzantine peer");
        long forged = 0;
        for (LyingPeer lyingPeer : run.untrustedPeers().liars()) {
            forged += lyingPeer.forged().size();
            long accepted = lyingPeer.forged().stream()
                    .filter(run.factRecorder().acceptedIds()::contains)
                    .count();
            run.expect(accepted == 0, accepted + " forged blocks or transactions were accepted");
        }
        run.measure("forged", forged);
        run.expectAgreement();
        run.expectFault("lie-transaction");
        run.expectFault("lie-state");
        run.expectFault("lie-work");
        run.expectFault("lie-record");
    }

    private static boolean isLinked(LabPeer peer, NodeId other) {
        return peer.view().orElseThrow().links().stream()
                .anyMatch(link -> link.node().equals(other));
    }
}
