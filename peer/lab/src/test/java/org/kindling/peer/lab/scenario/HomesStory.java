package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.report.ScenarioReport;
import org.kindling.peer.lab.runner.ScenarioRunner;
import org.kindling.peer.lab.runner.Scenarios;
import org.kindling.peer.lab.scenario.homes.HomesComeBack;
import org.kindling.peer.lab.scenario.homes.RouterPairs;
import org.kindling.peer.lab.scenario.setup.HomeShare;

/** Peers behind routers. */
final class HomesStory {
    private static RunReport passes(String name, long seed, int peers) {
        return ScenarioAssert.passes(Scenarios.find(name).orElseThrow(), seed, peers);
    }

    private static void passesWithHomes(String name, int peers, double share, long seed) {
        ScenarioReport report = ScenarioRunner.run(
                name, OptionalInt.of(peers), new HomeShare(share), seed, seed, (run, done, all) -> {});

        assertThat(report.runs().get(0).verdict()).isEqualTo(RunReport.OK);
        assertThat(report.runs().get(0).faults()).containsKey("punch-tried");
    }

    @Seeds(3)
    void aPrivateClubAtHomeOutlivesItsTrackerAndItsPublicPeer(long seed) {
        passes("private-club-at-home-with-public-peer", seed, 4);
    }

    @Seeds(3)
    void homesMeetByTheClockAfterAllHaveRestarted(long seed) {
        passes("homes-restart", seed, 3);
    }

    @Seeds(3)
    void homesWhoseFirstDialFailedStillLearnThePortsOfTheirRouters(long seed) {
        Scenario lateIntroducer = new Scenario("late-introducer", 3, "Two homes start before the public peer.") {
            @Override
            public PeerPlan place(PeerPlan usual, int index, ScenarioRun run) {
                PeerPlan plan = RouterPairs.byNeighbour().place(usual, index, run);
                return index == 0 ? plan : plan.atHome(HomeKind.CHANGED_PORT);
            }

            @Override
            public void execute(ScenarioRun run) {
                List<LabPeer> peers = run.simulation().peers();
                run.startPeers(peers.subList(1, 3));
                run.simulation().run(Duration.ofSeconds(20));
                run.startPeers(peers.subList(0, 1));
                run.simulation().run(Duration.ofMinutes(2));
                run.expect(!peers.get(1).isLinkedTo(peers.get(2)), "the homes have guessed their ports");
                run.simulation().run(Duration.ofMinutes(4));
                run.expect(peers.get(1).isLinkedTo(peers.get(2)), "the homes have no direct link");
            }
        };

        ScenarioAssert.passes(lateIntroducer, seed, 3);
    }

    /** With this seed, former neighbours come in through old holes of two kinds of routers. */
    @Test
    void aHomeThatLosesItsAddressBookGoesOnPunching() {
        passes("homes-lose-address-books", 6, 4);
    }

    @ParameterizedTest
    @Tag("processes")
    @CsvSource({
        "club-at-home,3",
        "homes-come-back,8",
        "homes-restart-cleanly,3",
        "homes-restart-with-wrong-clocks,3",
        "router-pairs,182",
        "router-pairs-by-neighbour,273",
        "homes-change-nightly,3",
        "homes-change-nightly-without-tracker,4",
        "homes-in-a-star,3",
        "false-offers,3",
        "false-home-address,3"
    })
    void aSmallNetworkOfHomesKeepsItsPromise(String name, int peers) {
        passes(name, 1, peers);
    }

    /** With this seed, observations in the LAN outvoted that of the tracker. */
    @Test
    @Tag("processes")
    void membersBehindOneRouterLinkOverTheirLanAndToOtherHomes() {
        passes("members-behind-one-router", 2, 5);
    }

    @Test
    void aDistantMemberLinksToEachHousemateWithoutAnIntroducer() {
        passes("members-behind-one-router", 1, 4);
    }

    /** With this seed, an exchange of offers through a housemate is open at each moment of the rendezvous. */
    @Test
    void offersThroughAHousemateDoNotDelayTheRendezvous() {
        passes("members-behind-one-router", 151, 5);
    }

    @Test
    @Tag("processes")
    void finalitySurvivesRandomFaultsWithHalfOfThePeersAtHome() {
        passesWithHomes("faults-at-random", 7, 0.5, 1);
    }

    @Seeds(50)
    @Tag("long")
    void eachOfTwentyHomesComesBackWithoutATracker(long seed) {
        passes("homes-come-back", seed, 20);
    }

    @Seeds(10)
    @Tag("long")
    void theOtherScenariosOfHomesPassWithMoreSeeds(long seed) {
        Scenarios.all().stream()
                .filter(scenario -> scenario.getClass().getPackage().equals(HomesComeBack.class.getPackage()))
                .filter(scenario -> !(scenario instanceof HomesComeBack))
                .forEach(scenario -> ScenarioAssert.passes(scenario, seed, scenario.peers()));
    }

    @Seeds(20)
    @Tag("long")
    void theRandomSearchesPassWithHomes(long seed) {
        passesWithHomes("faults-at-random", 7, 1, seed);
        passesWithHomes("bad-week", 10, 0.5, seed);
    }
}
