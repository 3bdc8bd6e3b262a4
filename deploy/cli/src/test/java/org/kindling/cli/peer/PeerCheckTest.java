package org.kindling.cli.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.api.chain.FinalityAnswer;
import org.kindling.api.json.Json;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.SampleJson;
import org.kindling.cli.peer.DoctorReport.Complaint;
import org.kindling.cli.peer.DoctorReport.Reason;
import org.kindling.cli.support.OwnPort;
import org.kindling.peer.shell.diagnosis.NatProblem;

/** What the doctor says of a peer, by what the peer says of itself. */
class PeerCheckTest {
    private static final String FIT =
            "{'links':4,'storage':'fine','endpoints':['203.0.113.7:7000'],'discovery':{'known':9,'sources':["
                    + "{'kind':'tracker','name':'http://t','standing':'fails','state':'silent: connection refused','nextTry':'2026-01-01T00:00:00Z'},"
                    + "{'kind':'address-book','name':'remembered peers','standing':'works','state':'9 known'}],"
                    + "'independence':{'independent':true,'words':'yes: no tracker is needed','waysBack':['remembered peers: 9'],"
                    + "'peers':10,'survival':{'own':0.999,'ownByGroup':0.5,'network':1.0}}}}";

    @Test
    void olderPeerIsNotCalledHealthyInWhatItDoesNotReport() {
        DoctorReport older = check(FIT, true);
        DoctorReport later = check("{'index':{'complete':true}," + FIT.substring(1), true);

        assertThat(older.lines()).anyMatch(line -> line.startsWith("not checked"));
        assertThat(Json.write(older.figures())).contains("\"unchecked\":[\"index\",\"repairs\",\"load\"]");
        assertThat(later.lines()).noneMatch(line -> line.startsWith("not checked"));
    }

    @Test
    void noChanceOfSurvivalIsClaimedForASingleOtherPeer() {
        assertThat(check(FIT.replace("'peers':10", "'peers':2"), true).lines())
                .noneMatch(line -> line.contains("80 %"));
    }

    @Test
    void nothingAilsAPeerWithLinksThoughItsTrackerIsGone() {
        DoctorReport doctorReport = check(FIT, true);

        assertThat(doctorReport.complaints()).isEmpty();
        assertThat(doctorReport.lines())
                .contains("links             4, of about 9 other peers", "lose the tracker? yes: no tracker is needed")
                .anyMatch(line -> line.contains("99.9 %") && line.contains("50.0 %"));
        assertThat(doctorReport.ways()).extracting(DoctorReport.Way::works).containsExactly(false, true);
    }

    @Test
    void aPeerThatKnowsNobodyIsToldHowToGetAWayIn() {
        DoctorReport doctorReport =
                check(FIT.replace("'links':4", "'links':0").replace("'known':9", "'known':0"), false);

        assertThat(doctorReport.complaints()).extracting(Complaint::words).containsExactly("it knows no other peer");
        assertThat(doctorReport.complaints().get(0).remedy()).contains("--join");
    }

    @Test
    void whoIsAloneIsAdvisedByWhatItWasGiven() {
        String alone = FIT.replace("'links':4", "'links':0");
        String first = alone.replace("'known':9", "'known':0").replace("'standing':'fails'", "'standing':'works'");
        String untracked = alone.replace("'kind':'tracker'", "'kind':'peer-exchange'");
        String near =
                untracked.replace("'known':9", "'known':0").replace("'kind':'address-book'", "'kind':'local-network'");

        assertThat(List.of(alone, first, untracked, near))
                .map(json -> check(json, "{'state':'stalled'}", false).complaints())
                .satisfiesExactly(
                        lone -> assertThat(lone).hasSize(1),
                        founder -> assertThat(founder.get(0).remedy()).contains("if it is the first, invite others"),
                        left -> assertThat(left.get(0).remedy()).contains("ask a member for a fresh invitation"),
                        neighbour -> assertThat(neighbour.get(0).remedy()).contains("started with --lan too"));
    }

    @Test
    void thatNothingBecomesFinalIsAComplaintThatNamesWhoIsAway() {
        String stalled = "{'state':'stalled','words':'nothing above block 7 is final yet','validators':["
                + "{'address':'kd1here','votedLately':true},{'address':'kd1away','votedLately':false}]}";

        assertThat(check(FIT, stalled, true).complaints())
                .containsExactly(new Complaint(
                        Reason.FINALITY_STALLED,
                        "nothing above block 7 is final yet",
                        "start the validators that are away again: kd1away"));
    }

    @Test
    void thatItsValidatorKeepsSilentIsAComplaint() {
        String silent = FIT.replace(
                "'storage'",
                "'validator':{'votes':false,'words':'does not vote: it has a twin','remedy':'--take-over'},'storage'");

        assertThat(check(silent, true).complaints())
                .containsExactly(
                        new Complaint(Reason.NOT_VOTING, "its validator does not vote: it has a twin", "--take-over"));
    }

    @Test
    void aBlockInTheFutureIsTheOnlyReasonGivenForAPause() {
        String paused =
                FIT.replace("'storage'", "'pause':{'words':'a block is in the future','remedy':'wait'},'storage'");

        assertThat(check(paused, false).complaints())
                .containsExactly(new Complaint(Reason.CHAIN_PAUSED, "a block is in the future", "wait"));
    }

    @Test
    void thatItCannotKeepUpIsAComplaintWithAdvice() {
        String fast = FIT.replace("'storage'", "'load':{'keepsUp':true,'words':'keeps up'},'storage'");
        String slow = FIT.replace(
                "'storage'", "'load':{'keepsUp':false,'words':'cannot keep up','remedy':'longer slots'},'storage'");

        assertThat(check(fast, true).complaints()).isEmpty();
        assertThat(check(slow, true).complaints())
                .containsExactly(new Complaint(Reason.OVERLOADED, "it cannot keep up", "longer slots"));
    }

    @Test
    void howLongALeavingValidatorIsNeededIsToldAndNoComplaint() {
        String leaving = FIT.replace("'storage'", "'exit':{'state':'needed','words':'is needed for 8 s'},'storage'");

        DoctorReport doctorReport = check(leaving, true);

        assertThat(doctorReport.lines()).contains("validator         is needed for 8 s");
        assertThat(doctorReport.complaints()).isEmpty();
    }

    @Test
    void aTrackerThatLiesIsNamed() {
        String ill = FIT.replace("'standing':'fails','state':'silent", "'standing':'suspect','state':'it hides 3 of 5");

        DoctorReport doctorReport = check(ill, true);

        assertThat(doctorReport.complaints()).hasSize(1);
        assertThat(doctorReport.complaints().get(0).words()).contains("http://t");
        assertThat(doctorReport.complaints().get(0).remedy()).contains("it hides 3 of 5");
        assertThat(doctorReport.ways()).extracting(DoctorReport.Way::works).containsExactly(false, true);
    }

    @Test
    void aStaleTipAndAPeerNobodyCanCallAreComplaintsButNotWhileItIsTooEarlyToTell() {
        String early = FIT.replace(
                "'sources':[",
                "'sources':[{'kind':'stale-tip','name':'x','standing':'waiting','state':'no block since noon'},"
                        + "{'kind':'reachability','name':'y','standing':'waiting','state':'open port 7000'},");

        assertThat(check(early, true).complaints()).isEmpty();
        assertThat(check(early.replace("waiting", "fails"), true).complaints())
                .extracting(Complaint::remedy)
                .satisfiesExactly(
                        stale -> assertThat(stale).contains("no block since noon"),
                        unreached -> assertThat(unreached).isEqualTo("open port 7000"));
    }

    @Test
    void theAdviceIsAboutTheTrackerThatWasNamed() {
        String lost = FIT.replace("'links':4", "'links':0").replace("'known':9", "'known':0");
        String wrong = lost.replace("silent: connection refused", "answered with HTTP status 404, as no tracker does");

        assertThat(check(wrong, false).complaints().get(0).remedy())
                .contains("the tracker http://t", "404", "check its URL");
    }

    @Test
    void nobodyBehindAProxyIsToldToShowHimself() {
        String hidden = FIT.replace("'links':4", "'links':0")
                .replace("'known':9", "'known':0")
                .replace("'203.0.113.7:7000'", "")
                .replace("'silent: connection refused'", "'silent: ?'," + failure("unreachable", "127.0.0.1:9050"));

        List<Complaint> complaints = check(hidden, false).complaints();

        assertThat(complaints.get(0).remedy()).contains("the proxy 127.0.0.1:9050 does not answer");
        assertThat(complaints)
                .allSatisfy(complaint ->
                        assertThat(complaint.remedy()).doesNotContain("--lan", "--dns-seed", "--advertise"));
    }

    @Test
    void aTargetThatTheProxyCannotReachIsNotBlamedOnTheProxy() {
        String lost = FIT.replace("'links':4", "'links':0")
                .replace(
                        "'silent: connection refused'",
                        "'silent: ?'," + failure("proxy-refused", "tracker.example:80"));

        assertThat(check(lost, false).complaints().get(0).remedy())
                .contains("the tracker http://t")
                .doesNotContain("the proxy");
    }

    @Test
    void aProxyThatNoPeerIsReachedThroughIsReportedWithoutATracker() {
        String lost = FIT.replace("'links':4", "'links':0")
                .replace("'sources':", "'refusals':[{" + failure("unknown-host", "127.0.0.1:9050") + "}],'sources':");

        assertThat(check(lost, false).complaints().get(0).remedy())
                .contains("the proxy 127.0.0.1:9050 does not answer");
    }

    @Test
    void aHomeWithoutLinksGetsTheRemedyOfItsPeerAndNoOther() {
        String blocked = atHome(
                        "'kind':'outbound-only','problems':[{'reason':'behind-nat','words':'NAT','remedy':'forward'}]")
                .replace("'links':4", "'links':0")
                .replace("'203.0.113.7:7000'", "");

        DoctorReport report = check(blocked, false);

        assertThat(report.complaints())
                .extracting(Complaint::reason)
                .containsExactly(Reason.ISOLATED, Reason.BEHIND_NAT);
        assertThat(report.complaints())
                .noneMatch(complaint -> complaint.remedy().contains("invitation"));
        assertThat(report.lines()).noneMatch(line -> line.contains("stays one"));
    }

    @Test
    void homesThatAnswerNoOfferAreSaidToBeOff() {
        String alone =
                atHome("'kind':'outbound-only','introducers':['http://t']").replace("'links':4", "'links':0");

        assertThat(check(alone, false).complaints())
                .singleElement()
                .satisfies(complaint -> assertThat(complaint.remedy())
                        .contains("seem to be off")
                        .doesNotContain("invitation"));
    }

    @Test
    void aPunchedPeerNeedsNoOpenPort() {
        String punched = atHome("'kind':'punched','words':'punched'")
                .replace("'sources':[", "'sources':[{'kind':'reachability','standing':'fails'},");

        assertThat(check(punched, true).complaints()).isEmpty();
        assertThat(check(punched, true).lines()).contains("reachable         punched");
    }

    @Test
    void aPeerThatNoneHadToDialIsCalledUnreachableOnlyIfItsPortIsClosed() throws IOException {
        String uncalled = "{'links':4,'storage':'fine','endpoints':['127.0.0.1:%d'],'discovery':{'known':4,"
                + "'sources':[{'kind':'reachability','standing':'fails'}],'independence':{'peers':5}}}";
        try (ServerSocket open = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
                Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            String reachable = uncalled.replace("%d", String.valueOf(open.getLocalPort()));

            assertThat(check(reachable, true).complaints()).isEmpty();
            for (String doubtful : List.of(
                    uncalled.replace("%d", String.valueOf(closed.getLocalPort())),
                    reachable.replace("'peers':5", "'peers':50"))) {
                assertThat(check(doubtful, true).complaints())
                        .extracting(Complaint::reason)
                        .containsExactly(Reason.NOT_REACHABLE);
            }
        }
    }

    @Test
    void theCentreOfAStarIsNamedAndNoSurvivalIsClaimed() {
        String anna = "a1".repeat(20);
        String star = atHome("'problems':[{'reason':'depends-on-one-peer'}]")
                .replace(
                        "'peers':10",
                        "'peers':10,'cutPeers':['" + anna + "','" + "b2".repeat(20) + "','" + "0".repeat(40) + "']");
        MemberAnswer member = SampleJson.answer("{'node':'" + anna + "','name':'Anna'}", MemberAnswer.class)
                .value();

        DoctorReport report = PeerCheck.of(
                SampleJson.answer(star, StatusAnswer.class),
                SampleJson.answer("{}", FinalityAnswer.class).value(),
                true,
                List.of(member),
                Optional.empty(),
                List.of(),
                OwnPort::accepts);

        assertThat(report.lines())
                .contains("depends on        Anna (a1a1a1a1), peer b2b2b2b2, this peer (00000000)")
                .noneMatch(line -> line.contains("stays one"));
        assertThat(report.complaints()).extracting(Complaint::reason).containsExactly(Reason.DEPENDS_ON_ONE_PEER);
    }

    @Test
    void everyProblemOfAPeerHasItsReason() {
        assertThat(Stream.of(Reason.values()).map(Enum::name))
                .containsAll(
                        Stream.of(NatProblem.Reason.values()).map(Enum::name).toList());
    }

    private static String atHome(String reachability) {
        return FIT.replace("'known':9", "'known':9,'reachability':{" + reachability + "}");
    }

    private static String failure(String reason, String host) {
        return "'failure':{'reason':'" + reason + "','host':'" + host + "','proxy':'127.0.0.1:9050'}";
    }

    @Test
    void theWorstComesFirst() {
        String ill = FIT.replace(
                        "'fine'",
                        "'refuses to write','storageFailure':{'reason':'disk-full','words':'no space','remedy':'free some'}")
                .replace("'links':4", "'links':0")
                .replace("'203.0.113.7:7000'", "");

        assertThat(check(ill, false).complaints())
                .extracting(Complaint::words)
                .containsExactly(
                        "its disk refuses writes: no space",
                        "it reaches none of the 9 peers it knows",
                        "it advertises no address, so other peers cannot dial it");
    }

    private static DoctorReport check(String json, boolean isReady) {
        return check(json, "{}", isReady);
    }

    private static DoctorReport check(String status, String finality, boolean isReady) {
        return PeerCheck.of(
                SampleJson.answer(status, StatusAnswer.class),
                SampleJson.answer(finality, FinalityAnswer.class).value(),
                isReady,
                List.of(),
                Optional.empty(),
                List.of(),
                OwnPort::accepts);
    }
}
