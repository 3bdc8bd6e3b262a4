package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.LyingTracker;

@Tag("processes")
final class LyingTrackerStory {
    @Seeds(5)
    void mostPeersSuspectATrackerThatHidesPeers(long seed) {
        RunReport report = ScenarioAssert.passes(LyingTracker.hiding(), seed, 16);

        assertThat(report.figures().get("suspectingShare")).isGreaterThan(0.5);
    }

    @Seeds(5)
    void mostPeersSuspectATrackerThatInventsPeers(long seed) {
        RunReport report = ScenarioAssert.passes(LyingTracker.inventing(), seed, 16);

        assertThat(report.figures().get("suspectingShare")).isGreaterThan(0.5);
    }

    @Seeds(3)
    void mostPeersSuspectATrackerThatOmitsPeers(long seed) {
        expectSuspicionByMost(LyingTracker.omitting(), seed);
    }

    @Seeds(3)
    void mostPeersSuspectATrackerThatReportsVaryingStartTimes(long seed) {
        expectSuspicionByMost(LyingTracker.hidingWithVaryingStart(), seed);
    }

    @Seeds(3)
    void mostPeersSuspectATrackerThatInventsOldAnnounces(long seed) {
        expectSuspicionByMost(LyingTracker.inventingAsOld(), seed);
    }

    @Seeds(3)
    void mostPeersSuspectATrackerThatReportsPrivateAddresses(long seed) {
        expectSuspicionByMost(LyingTracker.inventingWithPrivateAddress(), seed);
    }

    private static void expectSuspicionByMost(LyingTracker lie, long seed) {
        RunReport report = ScenarioAssert.passes(lie, seed, 16);

        assertThat(report.figures().get("suspectingShare")).isGreaterThan(0.5);
    }

    @Test
    @Tag("long")
    void twoHundredPeersSuspectHidingAndInventingTrackers() {
        for (int seed = 1; seed <= 20; seed++) {
            ScenarioAssert.passes(LyingTracker.hiding(), seed, 200);
            ScenarioAssert.passes(LyingTracker.inventing(), seed, 200);
        }
    }
}
