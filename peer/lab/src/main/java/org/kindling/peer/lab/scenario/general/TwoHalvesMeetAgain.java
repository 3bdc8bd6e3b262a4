package org.kindling.peer.lab.scenario.general;

import java.time.Duration;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

public final class TwoHalvesMeetAgain extends Scenario {
    private static final Duration PARTITION_TIME = Duration.ofMinutes(3);
    private static final Duration RECOVERY_MAX = Duration.ofMinutes(2);

    public TwoHalvesMeetAgain() {
        super(
                "two-halves-meet-again",
                40,
                "A partition splits the network into two halves for 3 minutes; once it heals there must be one tip, and payments of the abandoned branch must return to the mempool.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(5, 1);

        run.simulation().network().split(index -> index % 2);
        run.simulation().run(PARTITION_TIME);
        run.expect(run.tips() > 1, "the halves did not fork");
        long heightAtHeal = run.height();
        run.simulation().network().heal();

        run.measure("recoverySeconds", run.awaitOneComponent(RECOVERY_MAX));
        Duration from = run.simulation().elapsed();
        boolean isOne = run.simulation().runUntil(() -> run.tips() == 1, Duration.ofMillis(500), RECOVERY_MAX);
        run.measure(
                "oneTipSeconds", ScenarioRun.seconds(run.simulation().elapsed().minus(from)));
        run.expect(isOne, "two minutes after the partition healed there are " + run.tips() + " tips");
        run.measure("heightAtHeal", heightAtHeal);
        run.expectAgreement();
        run.measure("transactionsReturned", run.factRecorder().transactionsReturned());
        run.expect(run.factRecorder().abandonedBranches() > 0, "no branch was ever abandoned");
        run.expect(
                run.factRecorder().transactionsReturned() > 0,
                "no transaction of an abandoned branch returned to the mempool");
        run.expectFault("partition");
        run.expectFault("message-stalled");
    }
}
