package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.runner.ScenarioRunner;
import org.kindling.peer.lab.scenario.measure.SubmissionDelays;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;

/** Few scenarios have enough traffic for peers to postpone their timers; here refused submissions provide it. */
final class HeavyTrafficTest {
    private static final int SLOTS = 8;
    private static final int REFUSED_PER_SECOND = 1_100;

    @Test
    void validatorsThatPostponeTheirTimersKeepThePaceOfBlocksAndFinality() {
        Scenario heavy = new Scenario("heavy-traffic", 4, "Peers postpone their timers.", Voting.Stall.WAIT) {
            @Override
            public void execute(ScenarioRun run) {
                payInHeavyTraffic(run);
            }
        };

        assertThat(ScenarioRunner.runOnce(heavy, 1, 4).verdict()).isEqualTo(RunReport.OK);
    }

    private static void payInHeavyTraffic(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(4, 20);
        SubmissionDelays payments = new SubmissionDelays();
        simulation.addListener(payments);
        KeyPair key = run.honest().get(0).plan().key();
        Transaction foreign = new TransactionBody(
                        new NetworkId(Hash.ZERO),
                        1,
                        key.publicKey(),
                        0,
                        Amount.ZERO,
                        Height.of(1),
                        new Payload.Notarisation(Hash.ZERO))
                .sign(key);
        long before = run.height();

        for (int second = 0; second < Slots.of(SLOTS).toSeconds(); second++) {
            for (int i = 0; i < REFUSED_PER_SECOND; i++) {
                run.honest().forEach(peer -> simulation.submit(peer, foreign));
            }
            simulation.run(Duration.ofSeconds(1));
        }

        assertThat(run.height() - before).isEqualTo(SLOTS);
        assertThat(payments.delays()).hasSizeGreaterThan(100).allMatch(delay -> Slots.in(delay) < 3);
        run.expectAgreement();
    }
}
