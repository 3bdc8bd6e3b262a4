package org.kindling.peer.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.compare.FailurePlan.Incident;
import org.kindling.peer.lab.compare.FailurePlan.Kind;
import org.kindling.peer.lab.compare.RunResult.Outcome;

final class ComparisonTest {
    private static final int MEMBERS = 5;

    private static RunResult run(Design design, Incident... incidents) {
        return Comparison.runOnce(new FailurePlan("test", "Test", 30, List.of(incidents)), design, MEMBERS, 1);
    }

    @Test
    void withoutFailuresEveryPaymentIsFinalInEveryDesign() {
        for (Design design : Design.values()) {
            RunResult result = run(design);

            assertThat(result.payments()).as(design.slug()).isGreaterThan(100);
            assertThat(result.payments(Outcome.FINAL)).as(design.slug()).isEqualTo(result.payments());
            assertThat(result.outageSeconds()).as(design.slug()).isZero();
        }
    }

    @Test
    void onlyAClientServerNetworkStopsWithItsServer() {
        Incident killed = new Incident(10, Kind.KILL_SERVERS, 0);

        assertThat(run(Design.CLIENT_SERVER, killed).outageSeconds()).isBetween(19, 20);
        for (Design design : List.of(Design.TRACKER_ONLY, Design.PURE, Design.STRUCTURED, Design.HYBRID)) {
            RunResult result = run(design, killed);

            assertThat(result.payments(Outcome.FAILED)).as(design.slug()).isZero();
            assertThat(result.outageSeconds()).as(design.slug()).isZero();
        }
    }

    @Test
    void newMembersNeedATrackerOrAnInvitation() {
        Incident[] incidents = {
            new Incident(1, Kind.NEWCOMERS, 2),
            new Incident(12, Kind.KILL_SERVERS, 0),
            new Incident(13, Kind.INVITED, 2)
        };

        assertThat(admitted(Design.CLIENT_SERVER, incidents)).isEqualTo("2 of 2, 0 of 2");
        assertThat(admitted(Design.TRACKER_ONLY, incidents)).isEqualTo("2 of 2, 0 of 2");
        assertThat(admitted(Design.PURE, incidents)).isEqualTo("0 of 2, 2 of 2");
        assertThat(admitted(Design.STRUCTURED, incidents)).isEqualTo("2 of 2, 2 of 2");
        assertThat(admitted(Design.HYBRID, incidents)).isEqualTo("2 of 2, 2 of 2");
    }

    private static String admitted(Design design, Incident... incidents) {
        RunResult result = run(design, incidents);
        return result.newcomersJoined() + " of " + result.newcomers() + ", " + result.invitedJoined() + " of "
                + result.invited();
    }

    @Test
    void paymentsAreNotFinalWhileMostValidatorsAreDeadAndContinueAfterwards() {
        RunResult result =
                run(Design.HYBRID, new Incident(5, Kind.KILL_MEMBERS, 0.6), new Incident(20, Kind.RESTORE, 0));

        assertThat(result.seconds().get(8)[Outcome.FINAL.column()]).isZero();
        assertThat(result.seconds().get(8)[Outcome.INCLUDED.column()]).isPositive();
        assertThat(result.seconds().get(28)[Outcome.FINAL.column()]).isPositive();
        assertThat(result.conflicts()).isZero();
    }

    @Test
    void theSameSeedGivesTheSameResult() {
        Incident split = new Incident(5, Kind.SPLIT, 0.5);

        RunResult one = run(Design.HYBRID, split);
        RunResult again = run(Design.HYBRID, split);

        assertThat(again).usingRecursiveComparison().isEqualTo(one);
    }

    @Test
    void inASplitPeersAcceptADoubleSpendAndFinaliseNothingWhileTheServerDoesTheOpposite() {
        Incident[] incidents = {
            new Incident(2, Kind.SPLIT, 0.5), new Incident(6, Kind.DOUBLE_SPEND, 0), new Incident(20, Kind.RESTORE, 0)
        };

        RunResult server = run(Design.CLIENT_SERVER, incidents);
        RunResult peers = run(Design.HYBRID, incidents);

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
        RunResult server = run(Design.CLIENT_SERVER, new Incident(5, Kind.DOUBLE_SPEND, 0));

        assertThat(server.doubleSpends()).isEqualTo(new DoubleSpends.Counts(1, 0, 0));
    }

    @Test
    void aLyingTrackerKeepsOutOnlyMembersThatDependOnIt() {
        Incident[] incidents = {
            new Incident(1, Kind.LYING_TRACKER, 0), new Incident(2, Kind.NEWCOMERS, 2), new Incident(3, Kind.INVITED, 1)
        };

        RunResult hybrid = run(Design.HYBRID, incidents);
        RunResult structured = run(Design.STRUCTURED, incidents);

        assertThat(hybrid.newcomersJoined()).isZero();
        assertThat(hybrid.invitedJoined()).isOne();
        assertThat(hybrid.lies().misled()).isGreaterThanOrEqualTo(2);
        assertThat(hybrid.lies().suspecting()).isPositive();
        assertThat(structured.newcomersJoined()).isEqualTo(2);
        assertThat(structured.lies()).isEqualTo(new RunResult.Lies(0, 0));
    }

    @Test
    void trafficDoesNotDependOnHowManyNewMembersADesignAdmits() {
        RunResult one = run(Design.HYBRID, new Incident(20, Kind.NEWCOMERS, 1));
        RunResult four = run(Design.HYBRID, new Incident(20, Kind.NEWCOMERS, 4));

        assertThat(four.bytesPerMember()).isPositive().isEqualTo(one.bytesPerMember());
    }
}
