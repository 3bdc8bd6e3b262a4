package org.kindling.peer.lab.scenario;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.runner.Scenarios;
import org.kindling.peer.lab.scenario.pledge.LedgersDivideLoad;

/** Partner ledgers and child ledgers. */
final class LedgersStory {

    private static void passes(String name, long seed) {
        passes(Scenarios.find(name).orElseThrow(), seed);
    }

    private static void passes(Scenario scenario, long seed) {
        ScenarioAssert.passes(scenario, seed, scenario.peers());
    }

    @Seeds(12)
    void eachPaymentToAnotherLedgerArrivesOnceOrComesBack(long seed) {
        passes("two-ledgers-at-random", seed);
    }

    @Test
    void aForkRepaysAChildThatHasVanishedBefore() {
        passes("two-ledgers-at-random", 432);
    }

    @Test
    void twoLedgersTakeTwiceThePayments() {
        passes(new LedgersDivideLoad(List.of(2)), 1);
    }

    @Test
    @Tag("long")
    void eightLedgersTakeEightTimesThePayments() {
        passes("ledgers-divide-load", 1);
    }

    @Test
    void aParentRepaysAllAccountsOfAChildWithoutValidators() {
        passes("child-loses-validators", 1);
    }

    @Seeds(8)
    void theValidatorsOfACheckedChildTakeNothing(long seed) {
        passes("checked-child-is-robbed", seed);
    }
}
