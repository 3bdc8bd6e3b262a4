package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.ledger.Voting;

/** A scenario in a private network whose first peers are validators. The first three accounts are administrators. */
abstract class FileScenario extends Scenario {

    static final int MIB = 1 << 20;
    static final Duration SLOT = Duration.ofMillis(500);

    /** 4 Mbit/s. */
    static final long SLOW_BYTES_PER_SECOND = 500_000;

    private final int peersMin;
    private final int validators;

    /** @param peers their default and their least number */
    FileScenario(String name, int peers, int validators, String sentence) {
        super(name, peers, sentence);
        this.peersMin = peers;
        this.validators = validators;
    }

    @Override
    public final int founders(int peers) {
        return Math.max(peersMin, peers);
    }

    @Override
    public final ConsensusSetup consensusSetup(int peers) {
        return new ConsensusSetup(validators, SLOT.toMillis(), Voting.Stall.WAIT).privately();
    }

    @Override
    public final void execute(ScenarioRun run) {
        execute(run, new FileClub(run));
    }

    /** @param club has started, and all its peers are members */
    abstract void execute(ScenarioRun run, FileClub club);
}
