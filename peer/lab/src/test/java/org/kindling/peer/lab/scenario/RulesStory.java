package org.kindling.peer.lab.scenario;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.runner.Scenarios;

/** Upgrades, rests, and recovery by administrators. */
final class RulesStory {
    private static void passes(String name, long seed) {
        Scenario scenario = Scenarios.find(name).orElseThrow().drawn(seed);
        ScenarioAssert.passes(scenario, seed, scenario.peers());
    }

    @Seeds(3)
    void anUpgradeTakesEffectDuringARollingUpdate(long seed) {
        passes("rolling-update", seed);
    }

    @Seeds(2)
    void administratorsExcludeLostValidators(long seed) {
        passes("administrators-recover", seed);
    }

    @Seeds(6)
    void rulesChangeAndNetworksRestAmongRandomFaults(long seed) {
        passes("rules-at-random", seed);
    }

    /** In this run, later approvals reach a validator after the upgrade has left it behind in a network with a leak. */
    @Test
    void anOutdatedValidatorFinalisesNoChainOfItsOwn() {
        passes("rules-at-random", 117);
    }

    @Seeds(2)
    void theStateAgreesWithThePosts(long seed) {
        passes("topics-agree", seed);
    }

    @Seeds(1)
    void aNewcomerWorksFromASnapshotDespiteForgedChunks(long seed) {
        passes("join-from-snapshot", seed);
    }

    @Test
    @Tag("processes")
    void minersDecideOnAnUpgrade() {
        passes("miners-upgrade", 1);
    }

    @Test
    @Tag("long")
    void aClubLivesForAYear() {
        passes("club-for-a-year", 1);
    }

    @Test
    void aClubKeepsItsBooksForAYear() {
        passes("books-for-a-year", 1);
    }

    @Test
    @Tag("long")
    void aClubKeepsItsBooksForTenYears() {
        passes("books-for-ten-years", 1);
    }

    @Test
    @Tag("processes")
    void aRestIsNoStall() {
        passes("network-at-rest", 1);
    }

    @Test
    void shortSlotsWorkWithOrdinaryClocks() {
        passes("short-slots", 1);
    }
}
