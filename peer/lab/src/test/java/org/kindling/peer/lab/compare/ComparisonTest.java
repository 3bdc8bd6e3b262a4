package org.kindling.peer.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.compare.FailurePlan.Incident;
import org.kindling.peer.lab.compare.FailurePlan.Kind;
import org.kindling.peer.lab.compare.RunResult.Outcome;
import org.kindling.peer.lab.nat.HomeKind;

final class ComparisonTest {
    private static final int MEMBERS = 5;

    private static final List<Design> OF_PEERS =
            List.of(Design.TRACKER_ONLY, Design.PURE, Design.STRUCTURED, Design.HYBRID);
    private static final FailurePlan SERVERS_KILLED = plan(
            new Incident(1, Kind.NEWCOMERS, 2),
            new Incident(10, Kind.KILL_SERVERS, 0),
            new Incident(13, Kind.INVITED, 2));
    private static final FailurePlan DOUBLE_SPEND = plan(
            new Incident(2, Kind.SPLIT, 0.5), new Incident(6, Kind.DOUBLE_SPEND, 0), new Incident(20, Kind.RESTORE, 0));
    private static final FailurePlan LYING_TRACKER = plan(
            new Incident(1, Kind.LYING_TRACKER, 0),
            new Incident(2, Kind.NEWCOMERS, 2),
            new Incident(3, Kind.INVITED, 1));

    /** Rationale: a run takes about a second, and several tests read the same one. */
    private static final Map<Run, RunResult> RESULTS = new ConcurrentHashMap<>();

    private record Run(Design design, FailurePlan plan) {}

    private static FailurePlan plan(Incident... incidents) {
        return new FailurePlan("test", "Test", 30, List.of(incidents));
    }

    private static RunResult run(Design design, FailurePlan plan) {
        return RESULTS.computeIfAbsent(new Run(design, plan), first -> Comparison.runOnce(plan, design, MEMBERS, 1));
    }

    private static void assertEveryPaymentIsFinal(RunResult result) {
        String design = result.design().slug();
        assertThat(result.payments()).as(design).isGreaterThan(100);
        assertThat(result.payments(Outcome.FINAL)).as(design).isEqualTo(result.payments());
        assertThat(result.outageSeconds()).as(design).isZero();
    }

    @Test
    void aClientServerNetworkMakesEveryPaymentFinalUntilItsServerStops() {
        assertEveryPaymentIsFinal(run(Design.CLIENT_SERVER, plan()));
        assertThat(run(Design.CLIENT_SERVER, SERVERS_KILLED).outageSeconds()).isBetween(19, 20);
    }

    @Test
    void peersMakeEveryPaymentFinalWithAndWithoutServers() {
        OF_PEERS.forEach(design -> assertEveryPaymentIsFinal(run(design, SERVERS_KILLED)));
    }

    @Test
    void newMembersNeedATrackerOrAnInvitation() {
        assertThat(admitted(Design.CLIENT_SERVER, SERVERS_KILLED)).isEqualTo("2 of 2, 0 of 2");
        assertThat(admitted(Design.TRACKER_ONLY, SERVERS_KILLED)).isEqualTo("2 of 2, 0 of 2");
        assertThat(admitted(Design.PURE, SERVERS_KILLED)).isEqualTo("0 of 2, 2 of 2");
        assertThat(admitted(Design.STRUCTURED, SERVERS_KILLED)).isEqualTo("2 of 2, 2 of 2");
        assertThat(admitted(Design.HYBRID, SERVERS_KILLED)).isEqualTo("2 of 2, 2 of 2");
    }

    private static String admitted(Design design, FailurePlan plan) {
        RunResult result = run(design, plan);
        return result.newcomersJoined() + " of " + result.newcomers() + ", " + result.invitedJoined() + " of "
                + result.invited();
    }

    private static FailurePlan atHome(int percent) {
        HomeMix homes = new HomeMix(List.of(new HomeMix.Share(HomeKind.USUAL, percent)));
        return new FailurePlan("test", "Test", 30, List.of(new Incident(1, Kind.KILL_SERVERS, 0)), homes);
    }

    @Test
    void homesNeedATrackerToMeetAndOutliveIt() {
        RunResult hybrid = run(Design.HYBRID, atHome(100));
        RunResult pure = run(Design.PURE, atHome(100));

        assertEveryPaymentIsFinal(hybrid);
        assertThat(hybrid.together()).hasValue(MEMBERS);
        assertThat(pure.payments(Outcome.FINAL)).isZero();
        assertThat(pure.together()).hasValue(1);
    }

    @Test
    void oneReachableMemberReplacesTheTracker() {
        assertEveryPaymentIsFinal(run(Design.PURE, atHome(99)));
    }

    @Test
    void paymentsAreNotFinalWhileMostValidatorsAreDeadAndContinueAfterwards() {
        RunResult result =
                run(Design.HYBRID, plan(new Incident(5, Kind.KILL_MEMBERS, 0.6), new Incident(20, Kind.RESTORE, 0)));

        assertThat(result.seconds().get(8)[Outcome.FINAL.column()]).isZero();
        assertThat(result.seconds().get(8)[Outcome.INCLUDED.column()]).isPositive();
        assertThat(result.seconds().get(28)[Outcome.FINAL.column()]).isPositive();
        assertThat(result.conflicts()).isZero();
    }

    @Test
    void theSameSeedGivesTheSameResult() {
        RunResult one = run(Design.HYBRID, DOUBLE_SPEND);
        RunResult again = Comparison.runOnce(DOUBLE_SPEND, Design.HYBRID, MEMBERS, 1);

        assertThat(again).usingRecursiveComparison().isEqualTo(one);
    }

    @Test
    void inASplitPeersAcceptADoubleSpendAndFinaliseNothingWhileTheServerDoesTheOpposite() {
        RunResult server = run(Design.CLIENT_SERVER, DOUBLE_SPEND);
        RunResult peers = run(Design.HYBRID, DOUBLE_SPEND);

        assertThat(server.doubleSpends()).isEqualTo(new DoubleSpends.Counts(1, 0, 0));
        assertThat(server.payments(Outcome.FAILED)).isPositive();
        assertThat(server.finality().longestGapSeconds()).isLessThan(5);
        assertThat(peers.doubleSpends()).isEqualTo(new DoubleSpends.Counts(1, 1, 1));
        assertThat(peers.payments(Outcome.FAILED)).isZero();
        assertThat(peers.finality().longestGapSeconds()).isGreaterThan(15);
        assertThat(peers.finality().waitSeconds().get(4)).isGreaterThan(15);
    }

    @Test
    void aServerThatGetsBothPaymentsOfADoubleSpendRefusesOne() {
        RunResult server = run(Design.CLIENT_SERVER, plan(new Incident(5, Kind.DOUBLE_SPEND, 0)));

        assertThat(server.doubleSpends()).isEqualTo(new DoubleSpends.Counts(1, 0, 0));
    }

    @Test
    void aLyingTrackerKeepsOutOnlyMembersThatDependOnIt() {
        RunResult hybrid = run(Design.HYBRID, LYING_TRACKER);
        RunResult structured = run(Design.STRUCTURED, LYING_TRACKER);

        assertThat(hybrid.newcomersJoined()).isZero();
        assertThat(hybrid.invitedJoined()).isOne();
        assertThat(hybrid.lies().misled()).isGreaterThanOrEqualTo(2);
        assertThat(hybrid.lies().suspecting()).isPositive();
        assertThat(structured.newcomersJoined()).isEqualTo(2);
        assertThat(structured.lies()).isEqualTo(new RunResult.Lies(0, 0));
    }

    @Test
    void oneHonestValidatorLetsACensoredPayerThroughAndAServerHasNone() {
        FailurePlan plan = plan(new Incident(1, Kind.CENSOR, 0.8));

        RunResult peers = run(Design.HYBRID, plan);
        RunResult server = run(Design.CLIENT_SERVER, plan);

        assertThat(peers.censored().waitSeconds()).hasSizeGreaterThan(25);
        assertThat(peers.censored().unfinished()).isZero();
        assertThat(peers.censored().percentWithinFourSlots()).isLessThan(100);
        assertThat(server.censored().waitSeconds())
                .hasSizeGreaterThan(25)
                .hasSize(server.censored().unfinished());
        assertThat(server.payments(Outcome.FINAL)).isGreaterThan(85);
    }

    @Test
    void allValidatorsShutAPayerOutAndAThirdStopsFinalityUntilTheyAreRestored() {
        RunResult result = run(
                Design.HYBRID,
                plan(
                        new Incident(1, Kind.CENSOR, 1),
                        new Incident(14, Kind.WITHHOLD_VOTES, 0.33),
                        new Incident(30, Kind.RESTORE, 0)));

        assertThat(result.seconds().get(3))
                .as("final, included, waiting, failed")
                .containsExactly(3, 0, 1, 0);
        assertThat(result.seconds().get(16)).containsExactly(0, 3, 1, 0);
        assertThat(result.finality().unfinished()).isZero();
    }

    @Test
    void trafficDoesNotDependOnHowManyNewMembersADesignAdmits() {
        RunResult one = run(Design.HYBRID, LYING_TRACKER);
        RunResult four = run(Design.HYBRID, SERVERS_KILLED);

        assertThat(one.newcomersJoined() + one.invitedJoined()).isOne();
        assertThat(four.newcomersJoined() + four.invitedJoined()).isEqualTo(4);
        assertThat(four.bytesPerMember()).isPositive().isEqualTo(one.bytesPerMember());
    }
}
