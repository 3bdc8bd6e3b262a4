package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.lab.scenario.membership.ClubPlan;
import org.kindling.peer.lab.scenario.membership.ClubStep;
import org.kindling.peer.lab.scenario.membership.ClubStep.Kind;
import org.kindling.peer.lab.scenario.membership.RandomAdministration;
import org.kindling.protocol.membership.MembershipRules.Access;

/**
 * Clubs that are administered at random, and short plans that must keep all promises, too.
 *
 * <p>Members are counted as the wallet and then the node key of each founder, then the later machines.
 */
final class AdministrationStory {
    private static final int FOUNDERS_MAX = 7;

    @Seeds(10)
    void randomAdministrationKeepsAllPromises(long seed) {
        ScenarioAssert.passes(new RandomAdministration(), seed, FOUNDERS_MAX);
    }

    @Seeds(2)
    @Tag("processes")
    void randomAdministrationKeepsAllPromisesInShortSlots(long seed) {
        ScenarioAssert.passes(RandomAdministration.inShortSlots(), seed, FOUNDERS_MAX);
    }

    @Seeds(500)
    @Tag("long")
    void randomAdministrationKeepsAllPromisesWithManySeeds(long seed) {
        ScenarioAssert.passes(new RandomAdministration(), seed, FOUNDERS_MAX);
    }

    /** A join that replaced a record; a nonce used below a snapshot; a restored backup; a member of a lost branch. */
    @ParameterizedTest
    @ValueSource(longs = {88, 155, 305, 355})
    @Tag("processes")
    void seedsThatFoundAFault(long seed) {
        ScenarioAssert.passes(new RandomAdministration(), seed, FOUNDERS_MAX);
    }

    @Test
    void sidesThatExcludeEachOtherBothReportTheConflict() {
        Map<String, Double> outcomes = outcomes(
                Access.PRIVATE,
                2,
                step(Kind.SPLIT, 1),
                step(Kind.WRITE, 2),
                step(Kind.RECOVER, 0),
                new ClubStep(Kind.RECOVER, 0, 1, false));

        assertThat(outcomes).containsEntry("recoveries", 2.0).containsKey("conflicts");
    }

    private static ClubStep step(Kind kind, int target) {
        return new ClubStep(kind, target, 0, false);
    }

    private static ClubStep forced(Kind kind, int target) {
        return new ClubStep(kind, target, 1, false);
    }

    /** How many decisions were signed, and how many met each objection. */
    private static Map<String, Double> outcomes(Access access, int validators, ClubStep... steps) {
        ClubPlan plan = new ClubPlan(access, validators, 2, List.of(steps));
        return ScenarioAssert.passes(new RandomAdministration(plan), 1, FOUNDERS_MAX)
                .figures();
    }

    @ParameterizedTest
    @EnumSource(names = {"REVOKE", "DEMOTE", "MAKE_ADMIN"})
    void oneOfThreeValidatorsLeavesWithoutStoppingFinality(Kind leaving) {
        ClubStep invite = step(Kind.INVITE_VALIDATOR, 0);

        assertThat(outcomes(Access.PRIVATE, 1, invite, invite, step(leaving, 2)))
                .containsEntry("signed", 1.0);
    }

    @Test
    void theOnlyValidatorStaysUnlessForcedAndEvenThenMakesBlocks() {
        ClubStep[] steps = {
            step(Kind.INVITE_VALIDATOR, 0), step(Kind.REVOKE, 0), step(Kind.MAKE_ADMIN, 1), forced(Kind.MAKE_ADMIN, 1)
        };

        assertThat(outcomes(Access.PRIVATE, 1, steps))
                .containsEntry("last-validator", 1.0)
                .containsEntry("signed", 2.0);
    }

    @Test
    void thePeerOfAValidatorKeepsItsLinksWhenItsNodeKeyIsRemoved() {
        assertThat(outcomes(Access.PRIVATE, 2, step(Kind.REVOKE, 1), forced(Kind.REVOKE, 1), step(Kind.RESTART, 0)))
                .containsEntry("carries-validator", 1.0)
                .containsEntry("signed", 1.0);
    }

    @ParameterizedTest
    @EnumSource(names = {"PRIVATE", "COMMUNITY"})
    void onlyAKeyWhosePeerRunsIsAppointed(Access access) {
        ClubStep[] steps = {
            step(Kind.PROMOTE_ABSENT, 0),
            step(Kind.PROMOTE, 0),
            step(Kind.INVITE_MEMBER, 0),
            step(Kind.STOP, 1),
            step(Kind.PROMOTE, 1),
            step(Kind.START, 0),
            step(Kind.PROMOTE, 1)
        };

        assertThat(outcomes(access, 1, steps))
                .containsEntry("not-linked", 2.0)
                .containsEntry("carries-another-key", 1.0)
                .containsEntry("signed", 1.0);
    }

    @Test
    void anAbsentValidatorMustBeRemovedBeforeOneThatRuns() {
        assertThat(outcomes(
                        Access.COMMUNITY,
                        4,
                        step(Kind.STOP, 3),
                        step(Kind.REVOKE, 2),
                        step(Kind.REVOKE, 6),
                        step(Kind.REVOKE, 2)))
                .containsEntry("too-few-running", 1.0)
                .containsEntry("signed", 2.0);
    }

    @Test
    void mistypedAndRepeatedDecisionsAreNotSigned() {
        ClubStep[] steps = {
            step(Kind.INVITE_MEMBER, 0),
            step(Kind.REVOKE_MISTYPED, 0),
            step(Kind.STOP, 0),
            step(Kind.REVOKE, 2),
            step(Kind.REPEAT, 0),
            step(Kind.START, 0),
            step(Kind.REPEAT, 0)
        };

        assertThat(outcomes(Access.COMMUNITY, 1, steps))
                .containsEntry("unknown-key", 1.0)
                .containsEntry("already-waiting", 1.0)
                .containsEntry("already-removed", 1.0)
                .containsEntry("signed", 1.0);
    }

    @Test
    void aMemberRemovedWhileItIsOffIsToldAndCanReturn() {
        ClubStep[] steps = {
            step(Kind.INVITE_MEMBER, 0),
            step(Kind.STOP, 1),
            step(Kind.REVOKE, 2),
            step(Kind.START, 0),
            step(Kind.READMIT, 0)
        };

        assertThat(outcomes(Access.PRIVATE, 1, steps)).containsEntry("signed", 2.0);
    }

    /** The inviter is appointed while the second validator is off; that one then makes blocks alone for a while. */
    @Test
    void aReturningValidatorLinksToAMemberThatItCannotKnow() {
        ClubStep[] steps = {
            step(Kind.STOP, 1),
            step(Kind.REPLACE_ADMIN, 0),
            step(Kind.REPLACE_ADMIN, 0),
            step(Kind.INVITE_MEMBER, 0),
            step(Kind.STOP, 0),
            step(Kind.STOP, 0),
            step(Kind.START, 1),
            step(Kind.START, 1)
        };

        assertThat(outcomes(Access.PRIVATE, 2, steps))
                .containsEntry("signed", 4.0)
                .containsEntry("partsAfterLastStep", 1.0);
    }

    @Test
    void strangersGetNothingFromAMemberWhoseLedgerIsOld() {
        ClubStep wait = step(Kind.INVITE_ONLY, 0);
        ClubStep[] steps = {
            step(Kind.INVITE_MEMBER, 0),
            step(Kind.STOP, 0),
            wait,
            wait,
            step(Kind.STRANGER, 0),
            forced(Kind.STRANGER, 0),
            step(Kind.RESTART, 0),
            wait
        };

        assertThat(outcomes(Access.PRIVATE, 1, steps)).containsEntry("machines", 4.0);
    }

    @Test
    void aJoinDoesNotReplaceWhatItsPeerHasWrittenBefore() {
        ClubStep invite = new ClubStep(Kind.INVITE_VALIDATOR, 0, 0, /* isAtOnce= */ true);
        ClubPlan plan = new ClubPlan(Access.PRIVATE, 1, 2, List.of(invite, step(Kind.CUT_OFF, 1)));

        for (long seed = 1; seed <= 5; seed++) {
            assertThat(ScenarioAssert.passes(new RandomAdministration(plan), seed, FOUNDERS_MAX)
                            .figures()
                            .get("acknowledged"))
                    .isPositive();
        }
    }

    @Test
    void recordsOfAValidatorThatWasCutOffSurviveItsRestartAndTheHeavierBranch() {
        assertThat(outcomes(Access.PRIVATE, 4, step(Kind.CUT_OFF, 0)).get("acknowledged"))
                .isGreaterThan(128);
    }
}
