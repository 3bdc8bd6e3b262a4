package org.kindling.peer.lab.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.voting.Rejoining;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.protocol.ledger.Voting;

/** Samples of the search of small clubs, and the sequences that have found a fault. */
final class SmallClubsStory {

    private static final List<Voting.Stall> RULES = List.of(Voting.Stall.values());

    static ClubHistory history(int validators, Voting.Stall stall, long seed, String events) {
        return new ClubHistory(
                validators,
                stall,
                seed,
                Stream.of(events.split(" ")).map(ClubEvent::parse).toList());
    }

    /** The last column names what must have occurred; otherwise the run proves nothing. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a returning validator follows a resting chain | 4 | WAIT      | alone                | genuine-proof
            it does so before weight has leaked           | 4 | LEAK      | alone                | genuine-proof
            advice keeps two validators together          | 2 | WAIT      | alone                | genuine-proof
            both sides report a mutual exclusion          | 2 | WAIT      | split exclude        | remedy-rejoin
            both sides report a conflict by a leak        | 2 | LEAK      | alone alone:1        | remedy-rejoin
            so does a peer that the other side has removed | 2 | WAIT | split:1 exclude sleep:1 remove:1 | remedy-rejoin
            a clock a year ahead makes nothing final      | 1 | WAIT      | recover-key ahead    | remedy-correct-clock
            nor does it leave blocks in the future        | 2 | WAIT      | ahead                | remedy-correct-clock
            a lone validator goes on after weeks          | 1 | WAIT      | split off            | remedy-confirm-clock
            two wrong clocks leave a fork as the way out  | 1 | WAIT      | recover-key ahead ahead:1 | remedy-fork
            the founder hands over and switches off       | 2 | WAIT      | remove               | validator-retired
            a lost validator is excluded                  | 2 | WAIT      | lose                 | remedy-exclude
            a long stall ends when the validator returns  | 2 | WAIT      | off linger           | genuine-proof
            a long stall ends by an exclusion             | 2 | WAIT      | lose pay linger      | remedy-exclude
            a resting club wakes for an empty disk        | 4 | WAIT      | restore:2 advice     | disk-lost
            a member is told of its wrong clock           | 1 | WAIT      | off ahead:1          | remedy-correct-clock
            an empty disk does not trust its clock        | 1 | WAIT      | lose ahead restore   | remedy-take-over
            a spent invitation forges no proof            | 2 | OPERATOR  | pay                  | forged-proof
            a fork keeps new names                        | 1 | WAIT      | rename fork          | fork-compared
            copied keys start no second history           | 1 | WAIT      | off restore          | remedy-take-over
            replaced keys and removed signers do not read | 1 | WAIT      | change-key expel     | former-reader
            a member that missed a secret returns         | 1 | WAIT      | off renew-secret off | genuine-proof
            so does a removed validator that still counts | 2 | WAIT | off renew-secret remove:1 off | validator-retired
            a removed member that missed it stays out | 1 | WAIT | off renew-secret remove:1 off | validator-retired
            sides with their own secrets need an address | 2 | LEAK | split renew-secret:2 renew-secret off | linked-by-hand
            a rejoined peer shows the conflict to its side | 4 | WAIT | split exclude | half-rejoined
            a rest does not begin on two equal heads | 4 | WAIT | sleep renew-secret sleep | genuine-proof
            nor on equally heavy branches of two lengths | 4 | WAIT | rename sleep pay | genuine-proof
            links work when the founder is alone again    | 1 | WAIT      | appoint pay demote   | genuine-proof
            an objection outlasts a sleeping validator    | 1 | WAIT      | object               | objection-in-sleep
            a chosen stall delays the advice to exclude   | 2 | WAIT      | choose-stall lose    | chosen-stall-awaited
            dues are collected once after weeks and splits | 2 | OPERATOR | dues split off heal deposit | request-paid
            a fork keeps debts, orders, votes and removals | 1 | WAIT | spend dues cosign expel fork | fork-compared
            another key is barred with its member, also in a fork | 1 | WAIT | other-key expel cosign fork | other-key-barred
            a former administrator misleads no wallet     | 2 | WAIT      | dismiss              | former-administrator
            wallets follow one that is in office again    | 2 | WAIT      | dismiss dismiss lose | remedy-exclude
            a wrong clock collects nothing early          | 2 | WAIT      | dues ahead           | request-paid
            a file outlasts faults of power and disks | 2 | WAIT | power-cut rot fill-disk restore:2 | file-copied
            a removed file is gone after six weeks | 1 | WAIT | add-file remove-file remove-file off off heal | file-deleted
            a clock a year ahead erases no file | 2 | WAIT | add-file remove-file remove-file ahead | file-copied
            cheques stay good in a fork | 1 | WAIT | tab tab tab fork | cheque-accepted
            a ledger follows its partner's validators | 1 | WAIT | partner new-validators partner | act-follow
            a vanished child is repaid | 1 | WAIT | child child vanish end | act-exit
            a member leaves a checked child | 1 | WAIT | checked-child checked-child:1 checked-child:1 | act-withdraw
            a fork repays a checked child | 1 | WAIT | checked-child checked-child betray vanish move move | act-exit
            """)
    @Tag("processes")
    void aFixedSequenceKeepsAllProperties(
            String promise, int validators, Voting.Stall stall, String events, String occurred) {
        ClubHistory history = history(validators, stall, 1, events);

        HistoryReport report = ClubSearch.run(history);

        assertThat(report.broken()).as("%s: %s", promise, history.replay()).isEmpty();
        assertThat(report.counts()).as(history.replay()).containsKey(occurred);
    }

    /**
     * A head that could not grow; a justified branch beside the final one; a dispute with a clock that is gone; a
     * removed validator that leaked alone; a dispute that outlasted a rest; two conflicts with blocks in the future;
     * copied keys with a clock before genesis.
     */
    @ParameterizedTest
    @ValueSource(longs = {43, 238, 241, 467, 758, 806, 878, 1062})
    @Tag("processes")
    void seedsThatFoundAFault(long seed) {
        ClubHistory drawn = asFound(seed);
        List<ClubEvent> events =
                drawn.events().stream().filter(ClubEvent::isGeneral).toList();

        expectNoFinding(Stream.of(new ClubHistory(drawn.validators(), drawn.stall(), seed, events)));
    }

    /**
     * A tab beside a treasury that cannot sign; a payment after the loss of all disks and a handover; a fork beside an
     * upgrade that is not final; a side branch with a removal; a rival that is on no disk; new keys of an
     * account whose join was lost with all disks.
     */
    @ParameterizedTest
    @CsvSource({
        "1, OPERATOR, 70081, other-key:3 tab:3 expel:1",
        "1, OPERATOR, 70063, remove:1 restore:3 other-key:3",
        "1, OPERATOR, 6500067, remove:3 restore:2 copy-key:1 advice:2 see-off:1 rent:3",
        "2, WAIT, 70201, power-cut:3 sleep:1 child upgrade:1 fork:3",
        "3, WAIT, 810154, object:0 linger split:1 fill-disk:3 spend:3 alone:3 fill-disk:3 remove:3 pay other-key:3"
                + " ahead:1 dues expel:2 exclude:2",
        "1, LEAK, 810272, pay-request:2 restore limit:1 restore:1 other-key:1 split:2 object heal:2 behind behind:1"
    })
    @Tag("processes")
    void sequencesThatFailedHoldUnderBothVersions(int validators, Voting.Stall stall, long seed, String events) {
        expectNoFinding(
                Stream.of(events, events + " upgrade-from-3").map(all -> history(validators, stall, seed, all)));
    }

    @Test
    @Tag("processes")
    void aClubOfWhichOnlyARemovedPeerIsLeftGoesOnInAFork() {
        HistoryReport report =
                ClubSearch.run(history(1, Voting.Stall.WAIT, 950_388, "sleep:2 remove:1 sleep:2 lose:0"));

        assertThat(report.broken()).isEmpty();
        assertThat(report.counts()).containsKeys("forked-from-removed", "fork-compared");
    }

    @Test
    @Tag("processes")
    void aWalletThatKnowsALaterCheckpointThanAnExclusionGoesOnWithANewLink() {
        String events = "off:2 hand-over:1 appoint rot:3 heal:2 choose-stall signers power-cut off:0 lose";

        HistoryReport report = ClubSearch.run(history(1, Voting.Stall.OPERATOR, 950_254, events));

        assertThat(report.broken()).isEmpty();
        assertThat(report.counts()).containsKeys("remedy-exclude", "new-wallet-link");
    }

    @Test
    @Tag("processes")
    void aValidatorThatIsRemovedWhileItsAppointmentWaitsMayNotStopYet() {
        expectNoFinding(Stream.of(asFound(6_000_086)));
    }

    @Test
    @Tag("processes")
    void twoVoidActsOfAnAdministratorAreBothReported() {
        expectNoFinding(Stream.of(asFound(6_100_006)));
    }

    @Test
    @Tag("processes")
    void aLongerBranchThatWasAbandonedDelaysNoErasure() {
        expectNoFinding(Stream.of(asFound(6_300_012)));
    }

    @ParameterizedTest(name = "{0}")
    @Tag("processes")
    @CsvSource({
        "the last machine of a child is its validator, 6401281, 30",
        "a stored claim is submitted again after a restart, 6401342, 33",
        "an admission is refused, 6400565, 13",
        "a consent to be the treasury ends with the key, 6400493, 44",
        "future blocks outlast their clocks, 6400580, 33"
    })
    void theChecksRaiseNoFalseAlarmIf(String what, long seed, int events) {
        ClubHistory all = asFound(seed);

        expectNoFinding(Stream.of(new ClubHistory(
                all.validators(),
                all.stall(),
                seed,
                all.events().stream().limit(events).toList())));
    }

    @ParameterizedTest(name = "{0}")
    @Tag("processes")
    @CsvSource({
        "a transaction whose peer was restored holds up no later one, 59",
        "a fork leaves a recovery behind that ends just after the head, 106",
        "a booking from just before an upgrade is not reversed, 143",
        "an expired transaction leaves no gap ahead of a void one, 1542",
        "a payment may fail because its payer leaves the child, 8200241",
        "validators rejoin no side that needs votes from an earlier source, 8201041",
        "a removed validator is told although it keeps making blocks, 8201173",
        "a fork from before the first deposit owes its child nothing, 8201641"
    })
    void aRandomHistoryKeepsAllProperties(String promise, long seed) {
        expectNoFinding(Stream.of(ClubSearch.random(12, List.of(1, 2, 3, 4), RULES, seed)));
    }

    /** The ledger of a machine that sleeps stands for a side that has fallen behind. */
    @Test
    void validatorsWithAQuarterEachAreNeededTogether() {
        HistoryRun run = new HistoryRun(history(4, Voting.Stall.WAIT, 1, "sleep:1 pay pay"));
        List<LabPeer> peers = run.club().simulation().peers();
        List<Boolean> answers = new ArrayList<>();
        run.club().simulation().addListener(new StepListener() {
            @Override
            public void stepped(ObservedStep step) {
                for (LabPeer asleep :
                        peers.stream().filter(LabPeer::isSuspended).toList()) {
                    PeerView here = step.peer().view().orElseThrow();
                    PeerView there = asleep.view().orElseThrow();
                    answers.add(Rejoining.wouldStall(
                            here.ownValidator().key(), here.ownValidator().signed(), here, there));
                }
            }
        });

        run.execute();

        assertThat(answers).startsWith(false).contains(true);
    }

    @Test
    void aCopiedKeyStaysSilentIfItsSourceSleepsBeforeTheBlockWithItsFirstVote() {
        expectNoFinding(
                Stream.of(history(3, Voting.Stall.OPERATOR, 900867, "remove:3 alone:2 off restore:1 sleep write-off")));
    }

    @Test
    void aDamagedUploadWhoseRenameIsUndoneStaysOnTheDisk() {
        expectNoFinding(Stream.of(history(
                1, Voting.Stall.WAIT, 901754, "rent:1 lose rent:2 rent power-cut:1 remove-file rot:2 behind:2")));
    }

    @Test
    void aCopyOfAChildProvesWhatBecameFinalWhileItsClockWasWrong() {
        expectNoFinding(
                Stream.of(history(1, Voting.Stall.LEAK, 930293, "checked-child:1 elsewhere:3 upgrade-from-3 vanish")));
    }

    @Test
    void aRemovedValidatorIsToldInTimeAlthoughItKeepsMakingBlocks() {
        String events = "import:2 order:1 alone:2 overreach:1 forgive:2 copy-key privacy power-cut remove:2 rot:0 heal"
                + " erase-file:1 rent:1 ahead:3 ask:2 alone";

        expectNoFinding(Stream.of(history(3, Voting.Stall.LEAK, 930463, events)));
    }

    @Test
    void aRemovedValidatorIsToldInTimeAlthoughItsLeakHasAlmostEnded() {
        String events = "privacy upgrade:3 other-key:1 snapshot:2 tab:3 restore:3 cut:2 choose-stall:2 deposit:2"
                + " bank-transfer:2 split:3 off:2 new-validators sleep:2 dues:1 off rent:3 remove:1";

        expectNoFinding(Stream.of(history(3, Voting.Stall.LEAK, 931981, events)));
    }

    @Test
    void aWalletSeesNoFinalityThatARestartForgets() {
        String events = "choose-stall:1 appoint:3 hand-over:2 copy-key:1 heal:1 keep-account:1 cosign rent:3 off:2"
                + " rent lose:2 see-off:3 sleep dismiss:2 sleep pay-back split order:1 restore-file:1 fork:3"
                + " ahead rent:1";

        expectNoFinding(Stream.of(history(2, Voting.Stall.LEAK, 931571, events)));
    }

    @Test
    void nobodyAdvisesAForkWhileAValidatorWaitsBehindAnotherPeer() {
        String events = "vanish:2 hand-over:2 off withdraw heal:1 privacy rent:3 power-cut:1 overreach demote:2"
                + " spend:1 heal:2 snapshot:3 pay:3 lose overreach rent:2 add-file:3 restore change-key:2"
                + " object:2 overreach rot:3 new-validators:2 split reverse new-validators:3 reverse:2"
                + " fill-disk:2 configure:3 ahead rent:2 elsewhere:2 rent:3 order:2 stop-in-outage:3 exclude:1"
                + " tab:2 promote:3 rent:1 order:2 expel:1";

        expectNoFinding(Stream.of(history(3, Voting.Stall.OPERATOR, 931441, events)));
    }

    @Test
    @Tag("processes")
    void aValidatorThatWasAwayForMonthsStillWaitsForAStop() {
        String events = "off:2 stop-in-outage power-cut:2 pay-request:1 rent exclude:2 rent:2 promote:1 rot pay:2"
                + " remove:1 rent:1 stop-in-outage heal stop-in-outage:3";

        expectNoFinding(Stream.of(history(4, Voting.Stall.OPERATOR, 941660, events)));
    }

    @Test
    void aStopThatWasSignedWithTheRightClockDoesNotConfirmAWrongOne() {
        expectNoFinding(
                Stream.of(history(1, Voting.Stall.OPERATOR, 921228, "rent:1 remove:3 dues:3 split:3 ahead:1 stop:1")));
    }

    @Test
    void aConflictShowsAfterARestartAlthoughTheLatestBlocksOfTheOtherSideAreInTheFuture() {
        expectNoFinding(Stream.of(history(3, Voting.Stall.WAIT, 921112, "split exclude:3 ahead:1 ahead")));
    }

    @Test
    void anOwnerRestoresWhatItHasRemovedAsAnAdministrator() {
        String events =
                "rent:2 rent:1 remove-file rent:3 rent:2 add-file promote:1 rot:0 rent:3 rot rent:3 remove-file:3"
                        + " erase-file:1 power-cut:2 expel:1 rot:2 power-cut:3";

        expectNoFinding(Stream.of(history(1, Voting.Stall.OPERATOR, 920791, events)));
    }

    @Test
    void aMemberThatABranchHasRemovedGetsOnlyTheEvidenceOfAConflict() {
        expectNoFinding(Stream.of(history(3, Voting.Stall.WAIT, 1, "sleep:3 split remove:3 exclude")));
    }

    @Test
    void theClaimsOfItsOwnPostDoNotConfirmAWrongClock() {
        String events = "limit:1 remove-file:1 appoint erase-file:2 elsewhere:3 split:3 off:0 ahead new-validators";

        expectNoFinding(Stream.of(history(4, Voting.Stall.LEAK, 13, events)));
    }

    @Test
    void aLongStallEndsBetweenValidatorsThatHaveNoDirectLink() {
        HistoryRun run = new HistoryRun(history(2, Voting.Stall.WAIT, 1, "sleep:1 pay linger"));
        Simulation simulation = run.club().simulation();
        LabPeer first = simulation.peers().get(0);
        LabPeer second = simulation.peers().get(1);
        simulation.addListener(new StepListener() {
            @Override
            public void started(LabPeer peer) {
                Instruction ban = new Instruction.Ban(second.node().hex(), "no direct link", 3_600_000);
                simulation.after(Duration.ZERO, () -> simulation.instruct(first, ban));
            }
        });

        HistoryReport report = run.execute();

        assertThat(report.broken()).isEmpty();
        assertThat(SmallClub.isLinked(first, second)).isFalse();
    }

    /** Each payment takes at least three blocks, and after the restart no peer has the old states in memory. */
    @Test
    @Tag("processes")
    void bothSidesReportAConflictThatIsOldAndHasNewValidators() {
        String events = "split exclude appoint:2 demote:1 " + "pay pay:1 ".repeat(110) + "off";

        HistoryReport report = ClubSearch.run(history(2, Voting.Stall.WAIT, 1, events));

        assertThat(report.broken()).isEmpty();
        assertThat(report.counts()).containsKey("remedy-rejoin");
    }

    @Test
    void aSampleKeepsAllProperties() {
        expectNoFinding(Stream.concat(ClubSearch.all(1, 2, RULES, 1), random(6)));
    }

    @Test
    @Tag("processes")
    void allPairsOfEventsKeepAllProperties() {
        expectNoFinding(Stream.concat(all(2), random(50)));
    }

    @Test
    @Tag("long")
    void theWholeSearchKeepsAllProperties() {
        expectNoFinding(Stream.concat(all(3), random(2_000)));
    }

    @Test
    void aHistoryRepeatsExactly() {
        ClubHistory history = history(2, Voting.Stall.WAIT, 7, "sleep pay:1 off split");

        assertThat(ClubSearch.run(history)).isEqualTo(ClubSearch.run(history));
    }

    private static Stream<ClubHistory> all(int length) {
        return Stream.of(1, 2, 4).flatMap(validators -> ClubSearch.all(length, validators, RULES, 1));
    }

    private static Stream<ClubHistory> random(int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> ClubSearch.random(12, List.of(1, 2, 3, 4), RULES, seed));
    }

    static void expectNoFinding(Stream<ClubHistory> histories) {
        assertThat(ClubSearch.search(histories.toList(), report -> {}).findings())
                .map(ClubSearch::shrunk)
                .map(found -> found.failure() + "; replay: " + found.history().replay())
                .isEmpty();
    }

    /** The random history of a seed that has found a fault, which it did without masks and checked children. */
    private static ClubHistory asFound(long seed) {
        ClubHistory drawn = ClubSearch.random(12, List.of(1, 2, 3, 4), RULES, seed);
        return new ClubHistory(
                drawn.validators(),
                drawn.stall(),
                seed,
                drawn.events().stream()
                        .filter(event ->
                                event.kind() != ClubEvent.Kind.PRIVACY && event.kind() != ClubEvent.Kind.CHECKED_CHILD)
                        .toList());
    }
}
