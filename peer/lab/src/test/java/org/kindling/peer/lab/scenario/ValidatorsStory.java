package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.finality.BackdatedBranch;
import org.kindling.peer.lab.scenario.finality.ClockAhead;
import org.kindling.peer.lab.scenario.finality.ClocksApart;
import org.kindling.peer.lab.scenario.finality.CopiedKeys;
import org.kindling.peer.lab.scenario.finality.FalseValidators;
import org.kindling.peer.lab.scenario.finality.FaultsAtRandom;
import org.kindling.peer.lab.scenario.finality.FaultsForMonths;
import org.kindling.peer.lab.scenario.finality.HollowHeaders;
import org.kindling.peer.lab.scenario.finality.OperatorsGoOn;
import org.kindling.peer.lab.scenario.finality.RestoredAfterFastClock;
import org.kindling.peer.lab.scenario.finality.RestoredWithSlowClock;
import org.kindling.peer.lab.scenario.finality.RestoredWithSlowClock.Variant;
import org.kindling.peer.lab.scenario.finality.TwoFinalities;
import org.kindling.peer.lab.scenario.finality.ValidatorsDecide;
import org.kindling.peer.lab.scenario.finality.ValidatorsGone;
import org.kindling.peer.lab.scenario.finality.ValidatorsLate;
import org.kindling.peer.lab.scenario.finality.ValidatorsLeak;
import org.kindling.peer.lab.scenario.finality.ValidatorsLoseDisks;
import org.kindling.peer.lab.scenario.finality.ValidatorsOverloaded;
import org.kindling.peer.lab.scenario.finality.ValidatorsRestart;
import org.kindling.peer.lab.scenario.finality.ValidatorsSplit;

/** Networks whose validators take turns and vote. */
final class ValidatorsStory {
    @Seeds(5)
    void aBlockIsFinalWithinTwoSlots(long seed) {
        RunReport report = ScenarioAssert.passes(new ValidatorsDecide(), seed, 10);

        assertThat(report.figures().get("slotsToFinalP95")).isLessThanOrEqualTo(2);
    }

    @Seeds(1)
    @Tag("processes")
    void underOverloadBlocksKeepTheirPaceAndAcceptedTransactionsBecomeFinalSoon(long seed) {
        ScenarioAssert.passes(ValidatorsOverloaded.onOrdinaryLinks(), seed, 4);
    }

    @Seeds(1)
    @Tag("processes")
    void overloadIsSurvivedOnLinksThatNeedSeveralSlotsForAFullBlock(long seed) {
        ScenarioAssert.passes(ValidatorsOverloaded.onSlowLinks(), seed, 4);
    }

    @Seeds(5)
    @Tag("processes")
    void aFifthOfTheValidatorsExtendsTheChainWithoutFinality(long seed) {
        RunReport report = ScenarioAssert.passes(ValidatorsGone.forAMinute(), seed, 10);

        assertThat(report.faults().get("peer-killed")).isPositive();
    }

    @Seeds(5)
    @Tag("long")
    void anHourWithoutFinalityEndsAsQuicklyAsAMinute(long seed) {
        ScenarioAssert.passes(ValidatorsGone.forAnHour(), seed, 10);
    }

    @Seeds(1)
    @Tag("long")
    void aDayWithoutFinalityEndsAsQuicklyAsAMinute(long seed) {
        ScenarioAssert.passes(ValidatorsGone.forADay(), seed, 10);
    }

    @Seeds(3)
    @Tag("processes")
    void aValidatorWhoseClockWasAheadSaysHowLongTheChainPauses(long seed) {
        ScenarioAssert.passes(new ClockAhead(), seed, 3);
    }

    @Seeds(5)
    void validatorsRestartFromTheirSnapshots(long seed) {
        ScenarioAssert.passes(new ValidatorsRestart(), seed, 5);
    }

    @Seeds(20)
    void validatorsVoteAgainOnNewAndRestoredDisks(long seed) {
        ScenarioAssert.passes(new ValidatorsLoseDisks(), seed, 5);
    }

    @Seeds(1_000)
    @Tag("long")
    void validatorsVoteAgainOnNewAndRestoredDisksInAThousandRuns(long seed) {
        ScenarioAssert.passes(new ValidatorsLoseDisks(), seed, 5);
    }

    @Seeds(15)
    void aRestoredValidatorSurvivesAClockThatIsBehind(long seed) {
        ScenarioAssert.passes(new RestoredWithSlowClock(), seed, 4);
    }

    @Test
    @Tag("processes")
    void oldVotesAtAFollowerWithTheSameSlowClockCompleteNoHistory() {
        ScenarioAssert.passes(new RestoredWithSlowClock(), 45, 3);
    }

    /** At 21 and 70, only a minority of the links has the right clock. */
    @ParameterizedTest
    @ValueSource(longs = {2, 6, 21, 70})
    @Tag("processes")
    void oldVotesAtAFollowerOfAnEarlierReleaseCompleteNoHistory(long seed) {
        ScenarioAssert.passes(new RestoredWithSlowClock(Variant.EARLIER_RELEASE), seed, 3);
    }

    @Seeds(3)
    @Tag("processes")
    void aSlowClockDoesNotTurnACopiedKeyIntoAFirstStart(long seed) {
        ScenarioAssert.passes(new RestoredWithSlowClock(Variant.COPIED_KEY), seed, 3);
    }

    @Seeds(4)
    void aRestoredValidatorLearnsWhatItHasSignedForTheFuture(long seed) {
        ScenarioAssert.passes(new RestoredAfterFastClock(), seed, 5);
    }

    @Seeds(6)
    void copiedKeysBeginTogetherButNotBesideAPeerThatOnlyLacksTheirVotes(long seed) {
        ScenarioAssert.passes(new CopiedKeys(), seed, 6);
    }

    @Test
    @Tag("processes")
    void theAdvisedTakeOverHelpsWhenAllValidatorsLackTheirHistory() {
        assertThat(ScenarioAssert.passes(new ValidatorsLoseDisks(), 21, 5).figures())
                .containsKey("takeOvers");
    }

    @Test
    @Tag("processes")
    void repeatingAPaymentThatWasLostWithItsOnlyDiskReleasesTheLaterOnes() {
        assertThat(ScenarioAssert.passes(new ValidatorsLoseDisks(), 264, 5)
                        .figures()
                        .get("destroyedPayments"))
                .isPositive();
    }

    @Test
    @Tag("processes")
    void aPaymentThatWasNeverAcknowledgedIsNotRepeated() {
        ScenarioAssert.passes(new ValidatorsLoseDisks(), 226, 5);
    }

    @Test
    @Tag("processes")
    void aCopyFromSecondsBeforeACrashSignsNothingWithoutALink() {
        ScenarioAssert.passes(new ValidatorsLoseDisks(), 578, 5);
    }

    /** The seed selects one of six lengths, the last two of which take minutes. */
    @Seeds(3)
    void aNewcomerLearnsWhatIsFinalAfterValidatorsWereSlow(long seed) {
        ScenarioAssert.passes(ValidatorsLate.bySlowComputation(), seed, 6);
    }

    @Seeds(3)
    void aNewcomerLearnsWhatIsFinalAfterValidatorsWereSuspended(long seed) {
        ScenarioAssert.passes(ValidatorsLate.bySuspension(), seed, 6);
    }

    @Seeds(600)
    @Tag("long")
    void aNewcomerLearnsWhatIsFinalAfterTenToTenThousandSlots(long seed) {
        ScenarioAssert.passes(ValidatorsLate.bySlowComputation(), seed, 6);
        ScenarioAssert.passes(ValidatorsLate.bySuspension(), seed, 6);
    }

    @Seeds(20)
    void finalityRecoversFromRandomFaults(long seed) {
        ScenarioAssert.passes(FaultsAtRandom.byStake(), seed, 7);
        ScenarioAssert.passes(FaultsAtRandom.byWork(), seed, 7);
    }

    @Seeds(1_000)
    @Tag("long")
    void finalityRecoversFromAThousandRandomFaultSequences(long seed) {
        ScenarioAssert.passes(FaultsAtRandom.byStake(), seed, 7);
        ScenarioAssert.passes(FaultsAtRandom.byWork(), seed, 7);
    }

    @Seeds(20)
    @Tag("long")
    void aMonthOfFaultsCostsNoPaymentAndNoStake(long seed) {
        ScenarioAssert.passes(FaultsForMonths.forAMonth(), seed, 9);
    }

    @Seeds(5)
    void aFifthOfTheValidatorsFinalisesAfterTheLeak(long seed) {
        ScenarioAssert.passes(new ValidatorsLeak(), seed, 10);
    }

    @Seeds(5)
    void operatorsRestoreFinalityWithoutTheCrashedValidators(long seed) {
        ScenarioAssert.passes(new OperatorsGoOn(), seed, 10);
    }

    @Seeds(5)
    void twoHalvesFinaliseNothingAndAgreeAfterThePartition(long seed) {
        RunReport report = ScenarioAssert.passes(new ValidatorsSplit(), seed, 10);

        assertThat(report.faults().get("partition")).isPositive();
    }

    /**
     * Regression: with so few accounts each pays so often that an abandoned branch returns more payments of one sender
     * than the mempool accepts.
     */
    @Seeds(1)
    @Tag("processes")
    void fourPartitionedValidatorsLoseNoPayment(long seed) {
        ScenarioAssert.passes(new ValidatorsSplit(), seed, 4);
    }

    /** Headers cost validators only a signature. */
    @Seeds(3)
    @Tag("processes")
    void aNewcomerGetsTheTrueChainDespiteHeavierHeadersWithoutBlocks(long seed) {
        ScenarioAssert.passes(new HollowHeaders(), seed, 7);
    }

    @Seeds(5)
    void theDoubleVoteOfOneValidatorInFourIsProven(long seed) {
        ScenarioAssert.passes(new FalseValidators(), seed, 4);
    }

    @Seeds(5)
    @Tag("processes")
    void twoFalseValidatorsOfSevenCauseNoConflict(long seed) {
        ScenarioAssert.passes(new FalseValidators(), seed, 7);
    }

    @Seeds(5)
    @Tag("processes")
    void threeFalseValidatorsOfTenCauseNoConflict(long seed) {
        ScenarioAssert.passes(new FalseValidators(), seed, 10);
    }

    @Seeds(100)
    @Tag("long")
    void threeFalseValidatorsOfTenCauseNoConflictInAHundredRuns(long seed) {
        ScenarioAssert.passes(new FalseValidators(), seed, 10);
    }

    @Seeds(5)
    @Tag("processes")
    void aBackdatedBranchReplacesNoFinalBlock(long seed) {
        ScenarioAssert.passes(new BackdatedBranch(), seed, 7);
    }

    @Seeds(5)
    @Tag("processes")
    void validatorsThatVoteOnBothSidesOfAPartitionAreReported(long seed) {
        ScenarioAssert.passes(TwoFinalities.byFalseValidators(), seed, 7);
    }

    @Seeds(5)
    @Tag("processes")
    void conflictingFinalityAfterALeakIsReported(long seed) {
        ScenarioAssert.passes(TwoFinalities.byLeak(), seed, 6);
    }

    @Seeds(5)
    @Tag("processes")
    void clockSkewCostsNoSlot(long seed) {
        ScenarioAssert.passes(new ClocksApart(), seed, 7);
    }

    @Seeds(20)
    @Tag("long")
    void tenValidatorsHandleAttacksAndClockSkew(long seed) {
        ScenarioAssert.passes(new BackdatedBranch(), seed, 10);
        ScenarioAssert.passes(TwoFinalities.byFalseValidators(), seed, 10);
        ScenarioAssert.passes(TwoFinalities.byLeak(), seed, 10);
        ScenarioAssert.passes(new ClocksApart(), seed, 10);
    }
}
