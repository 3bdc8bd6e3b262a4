package org.kindling.peer.lab.search;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.lab.model.RandomStreams;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.ledger.Voting;

/** A history of the search with many events of pledges. Its clubs have their own machines, so the size is ignored. */
public final class TwoLedgersAtRandom extends Scenario {
    private static final int ROUNDS = 4;

    public TwoLedgersAtRandom() {
        super(
                "two-ledgers-at-random",
                2,
                "A club and its partner or child pay each other amid all faults, changes of validators, upgrades,"
                        + " forks and lies; each payment arrives once or comes back, no loss exceeds the limit, and"
                        + " every pledge becomes empty.");
    }

    private static ClubHistory history(long seed) {
        SplittableRandom random = new RandomStreams(seed).stream("two ledgers");
        List<ClubEvent> events = new ArrayList<>();
        events.add(new ClubEvent(random.nextInt(3) == 0 ? ClubEvent.Kind.CHILD : ClubEvent.Kind.PARTNER, 0));
        for (int round = 0; round < ROUNDS; round++) {
            events.add(random.nextInt(4) == 0 ? ClubEvent.drawOfBooks(random) : ClubEvent.draw(random));
            events.add(ClubEvent.drawOfPledges(random));
        }
        List<Voting.Stall> stalls = List.of(Voting.Stall.values());
        return new ClubHistory(
                1 + random.nextInt(2),
                stalls.get(random.nextInt(stalls.size())),
                seed,
                ClubEvent.withCheckedChild(events, seed));
    }

    @Override
    public void execute(ScenarioRun run) {
        ClubHistory history = history(run.simulation().seed());
        HistoryRun ledgers = new HistoryRun(history);
        HistoryReport report = ledgers.execute();
        ledgers.simulations().forEach(run::include);
        report.broken().values().forEach(how -> run.expect(false, how + "; its log: " + history.replay()));
    }
}
