package org.kindling.peer.core.consensus.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.kindling.peer.core.consensus.finality.VoteFixture.checkpoint;
import static org.kindling.peer.core.consensus.finality.VoteFixture.key;
import static org.kindling.peer.core.consensus.finality.VoteFixture.vote;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting.Stall;

final class BranchFinalityTest {
    private static final long DAY_OF_SLOTS = 43_200;

    /** The last block contains the votes for the previous one, which make the block before that one final. */
    @Test
    void withVotesInEveryBlockFinalityIsTwoBlocksBehind() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.WAIT);

        for (int slot = 1; slot <= 10; slot++) {
            branch.grow(slot, 0, 1, 2);
        }

        assertThat(branch.state().justified()).isEqualTo(branch.checkpoint(9));
        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(8));
    }

    @Test
    void slotsWithoutABlockCanBecomeFinal() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.WAIT);

        branch.grow(1, 0, 1, 2, 3);
        List<Vote> votes = new ArrayList<>();
        for (int slot = 1; slot <= 4; slot++) {
            for (int voter = 0; voter < 3; voter++) {
                votes.add(vote(voter, branch.checkpoint(slot - 1), branch.checkpoint(slot)));
            }
        }
        branch.growWith(5, votes);

        assertThat(branch.state().justified()).isEqualTo(branch.checkpoint(4));
        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(3));
        assertThat(branch.checkpoint(3).block()).isEqualTo(branch.checkpoint(1).block());
    }

    @Test
    void onlySlotsAtTheCheckpointIntervalCanBeVotedFor() {
        BranchFixture branch = new BranchFixture(4, 5, Stall.WAIT);
        for (int slot = 1; slot <= 5; slot++) {
            branch.grow(slot);
        }

        assertThat(branch.refusal(6, vote(0, branch.checkpoint(0), branch.checkpoint(4))))
                .isEqualTo(Fault.VOTE_FOR_ANOTHER_BRANCH);
        branch.grow(6, 0, 1, 2);
        assertThat(branch.state().justified()).isEqualTo(branch.checkpoint(5));
        for (int slot = 7; slot <= 10; slot++) {
            branch.grow(slot);
        }
        branch.grow(11, 0, 1, 3);
        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(5));
    }

    @Test
    void aBlockWithAnInvalidVoteIsRefusedWithTheFaultOfTheVote() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.WAIT);
        branch.grow(1, 0, 1, 2);
        branch.grow(2, 0);
        Vote good = vote(1, branch.checkpoint(0), branch.checkpoint(2));

        assertThat(branch.refusal(3, vote(1, branch.checkpoint(0), checkpoint(3, 2))))
                .isEqualTo(Fault.VOTE_OUT_OF_TIME);
        BranchFixture later = branch.fork();
        later.grow(40);
        later.grow(80);
        assertThat(later.refusal(81, vote(1, branch.checkpoint(0), later.checkpoint(45))))
                .isEqualTo(Fault.VOTE_OUT_OF_TIME);
        assertThat(branch.refusal(3, vote(1, branch.checkpoint(0), checkpoint(2, 77))))
                .isEqualTo(Fault.VOTE_FOR_ANOTHER_BRANCH);
        assertThat(branch.refusal(3, vote(1, branch.checkpoint(1), branch.checkpoint(2))))
                .isEqualTo(Fault.VOTE_FROM_UNJUSTIFIED);
        assertThat(branch.refusal(3, vote(9, branch.checkpoint(0), branch.checkpoint(2))))
                .isEqualTo(Fault.VOTE_OF_NO_VALIDATOR);
        assertThat(branch.refusal(3, good, good)).isEqualTo(Fault.VOTE_REPEATED);
        assertThat(branch.refusal(3, vote(0, branch.checkpoint(0), branch.checkpoint(1))))
                .isEqualTo(Fault.VOTE_REPEATED);
        assertThat(branch.refusal(3, VoteFixture.underOtherRules(good))).isEqualTo(Fault.VOTE_OF_ANOTHER_NETWORK);
    }

    /**
     * Without these votes no validator could vote from a checkpoint that this branch justifies, and nothing could be
     * justified again.
     */
    @Test
    void theFirstBlockAfterATotalOutageIncludesTheVotesFromBeforeIt() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.WAIT);
        branch.grow(1, 0, 1, 2);
        List<Vote> last = branch.votes(2, 0, 1, 2);

        branch.growWith(5_000, last);
        branch.grow(5_001, 0, 1, 2);
        branch.grow(5_002, 0, 1, 2);

        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(5_000));
    }

    /**
     * Otherwise a validator that signs two votes for one slot, from two sources, could keep all other votes out of this
     * branch.
     */
    @Test
    void aDoubleVoteFromAnotherSourceIsIncludedToo() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.WAIT);
        branch.grow(1);
        branch.growWith(
                2,
                List.of(
                        vote(0, branch.checkpoint(0), branch.checkpoint(1)),
                        vote(1, branch.checkpoint(0), branch.checkpoint(1)),
                        vote(2, branch.checkpoint(0), branch.checkpoint(1))));

        branch.growWith(
                3,
                List.of(
                        vote(3, branch.checkpoint(0), branch.checkpoint(2)),
                        vote(3, branch.checkpoint(1), branch.checkpoint(2)),
                        vote(0, branch.checkpoint(1), branch.checkpoint(2)),
                        vote(1, branch.checkpoint(1), branch.checkpoint(2))));

        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(1));
    }

    @Test
    void aChangeOfStakesTakesEffectOnlyWhenItIsFinal() {
        BranchFixture branch = new BranchFixture(3, 1, Stall.WAIT);
        branch.grow(1, Map.of(key(3), 5_000L, key(0), 0L));
        for (int slot = 2; slot <= 20; slot++) {
            branch.grow(slot, 1, 2);
        }
        assertThat(branch.state().voters()).isEqualTo(Electorate.of(VoteFixture.validators(3, 1_000L)));

        branch.grow(21, 0, 1, 2);
        branch.grow(22, 0, 1, 2);
        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(20));
        assertThat(branch.state().voters().contains(key(3))).isFalse();
        branch.grow(23, 0, 1, 2);

        assertThat(branch.state().voters().now().keys()).containsExactlyInAnyOrder(key(1), key(2), key(3));
        assertThat(branch.refusal(24, vote(3, branch.checkpoint(21), branch.checkpoint(22))))
                .as("vote of a validator that joined after the target block")
                .isEqualTo(Fault.VOTE_OF_NO_VALIDATOR);
    }

    @Test
    void oldAndNewValidatorsDecideTogetherUntilACheckpointIsFinal() {
        BranchFixture branch = new BranchFixture(3, 1, Stall.WAIT);
        branch.grow(1, Map.of(key(3), 5_000L, key(0), 0L));
        branch.grow(2, 0, 1, 2);
        branch.grow(3, 0, 1, 2);
        branch.grow(4, 0, 1, 2);
        assertThat(branch.state().voters().before()).isEqualTo(VoteFixture.validators(3, 1_000L));
        assertThat(branch.state().mayVote(key(0))).isTrue();

        branch.grow(5, 1, 2, 3);
        assertThat(branch.state().justified())
                .as("without the leaving validator")
                .isEqualTo(branch.checkpoint(3));
        branch.grow(6, 0, 1, 2, 3);
        branch.grow(7, 0, 1, 2, 3);
        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(5));
        branch.grow(8, 1, 2, 3);

        assertThat(branch.state().voters().before())
                .isEqualTo(branch.state().voters().now());
        assertThat(branch.state().voters().contains(key(0))).isFalse();
        assertThat(branch.state().mayVote(key(0))).isFalse();
    }

    /**
     * Only one child contains the votes that make the change final, so each could continue with different validators.
     */
    @Test
    void siblingsCannotBothFinaliseWithoutTheOldValidators() {
        BranchFixture branch = new BranchFixture(3, 1, Stall.WAIT);
        branch.grow(1, Map.of(key(3), 1_000L, key(4), 1_000L, key(5), 1_000L, key(0), 0L, key(1), 0L, key(2), 0L));
        branch.grow(2, 0, 1, 2);
        BranchFixture other = branch.fork();
        branch.grow(3, 0, 1, 2);
        other.grow(3);
        branch.grow(4);
        other.grow(4);
        assertThat(branch.state().voters().now().keys()).containsExactlyInAnyOrder(key(3), key(4), key(5));
        assertThat(other.state().voters().contains(key(3))).isFalse();

        branch.grow(5, 3, 4, 5);
        branch.grow(6, 3, 4, 5);
        other.grow(5, 0, 1, 2);
        other.grow(6, 0, 1, 2);

        assertThat(other.state().finalised().slot()).isEqualTo(Slot.of(4));
        assertThat(branch.state().finalised().slot()).isEqualTo(Slot.of(1));
    }

    @Test
    void aChangeThatWouldRemoveAllValidatorsHasNoEffect() {
        BranchFixture branch = new BranchFixture(3, 1, Stall.WAIT);
        branch.grow(1, Map.of(key(0), 0L, key(1), 0L, key(2), 0L));

        for (int slot = 2; slot <= 10; slot++) {
            branch.grow(slot, 0, 1, 2);
        }

        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(8));
        assertThat(branch.state().proposers()).isEqualTo(VoteFixture.validators(3, 1_000L));
    }

    @Test
    void withoutLeakAMinorityNeverFinalises() {
        BranchFixture branch = new BranchFixture(10, 1, Stall.WAIT);

        for (int slot = 1; slot <= 300; slot++) {
            branch.grow(slot, 0, 1);
        }

        assertThat(branch.state().finalised().slot()).isEqualTo(Slot.GENESIS);
        assertThat(branch.state().voters().now()).isEqualTo(VoteFixture.validators(10, 1_000L));
    }

    /** 8 checkpoints of delay and 57 of leaking, plus the time to include and count votes. */
    @Test
    void aRemainingFifthOfTheValidatorsFinalisesAgainAfterSeventySlots() {
        BranchFixture branch = new BranchFixture(10, 1, Stall.LEAK);

        int slot = 0;
        while (branch.state().finalised().slot().value() == 0 && slot < 200) {
            branch.grow(++slot, 0, 1);
        }

        assertThat(slot).isBetween(64, 72);
        assertThat(branch.state().proposers()).isEqualTo(VoteFixture.validators(10, 1_000L));
    }

    @Test
    void enoughOperatorsCanRemoveLostValidatorsOnceFinalityHasStalled() {
        BranchFixture branch = new BranchFixture(10, 1, Stall.OPERATOR);
        List<PublicKey> absent = VoteFixture.keys(10).stream()
                .filter(key -> !key.equals(key(0)) && !key.equals(key(1)))
                .sorted()
                .toList();
        branch.grow(1, 0, 1);
        branch.growWithRecovery(2, 2, absent);
        assertThat(branch.state().voters().now().keys())
                .as("finality has not stalled yet")
                .hasSize(10);
        for (int slot = 3; slot <= 10; slot++) {
            branch.grow(slot, 0, 1);
        }
        branch.growWithRecovery(11, 1, absent);
        assertThat(branch.state().voters().now().keys())
                .as("approved by one operator only")
                .hasSize(10);

        branch.growWithRecovery(12, 2, absent);
        for (int slot = 13; slot <= 15; slot++) {
            branch.grow(slot, 0, 1);
        }

        assertThat(branch.state().voters()).isEqualTo(Electorate.of(VoteFixture.validators(2, 1_000L)));
        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(13));
    }

    @Test
    void aReturningValidatorRegainsItsWeightGradually() {
        BranchFixture branch = new BranchFixture(10, 1, Stall.LEAK);
        for (int slot = 1; slot <= 80; slot++) {
            branch.grow(slot, 0, 1);
        }
        long leaked = branch.state().voters().now().weightOf(key(9));

        List<Long> weights = new ArrayList<>();
        for (int slot = 81; slot <= 200; slot++) {
            branch.grow(slot, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
            weights.add(branch.state().voters().now().weightOf(key(9)));
        }

        assertThat(leaked).isLessThan(200);
        assertThat(weights).isSorted();
        assertThat(weights.stream().distinct().count()).isGreaterThan(50);
        assertThat(branch.state().voters()).isEqualTo(Electorate.of(VoteFixture.validators(10, 1_000L)));
        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(198));
    }

    @Test
    void noWeightLeaksForSlotsWithoutABlock() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.LEAK);
        for (int slot = 1; slot <= 20; slot++) {
            branch.grow(slot, 0, 1);
        }
        long leaked = leaked(branch, 2);
        assertThat(leaked(branch, 0)).isZero();

        branch.grow(60);

        assertThat(leaked(branch, 0)).as("missed in slot 20").isEqualTo(1);
        assertThat(leaked(branch, 2)).as("missed in slots 19 and 20").isEqualTo(leaked + 2);
    }

    private static long leaked(BranchFixture branch, int validator) {
        return 64 - branch.state().voters().now().weightOf(key(validator)) * 64 / 1_000;
    }

    @Test
    void noWeightLeaksWhileCheckpointsBecomeFinal() {
        BranchFixture branch = new BranchFixture(10, 1, Stall.LEAK);

        for (int slot = 1; slot <= 100; slot++) {
            branch.grow(slot, 0, 1, 2, 3, 4, 5, 6);
        }

        assertThat(branch.state().voters().now()).isEqualTo(VoteFixture.validators(10, 1_000L));
    }

    /** Otherwise the first validator online after a power outage could finalise alone. */
    @Test
    void aDayWithoutBlocksCostsNoVotingWeight() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.LEAK);
        branch.grow(1, 0, 1, 2);
        branch.grow(DAY_OF_SLOTS);
        assertThat(branch.state().voters().now().total()).isGreaterThan(3_900);

        for (long slot = DAY_OF_SLOTS + 1; slot <= DAY_OF_SLOTS + 10; slot++) {
            branch.grow(slot, 0);
        }
        assertThat(branch.state().finalised().slot())
                .as("votes of one of four validators")
                .isEqualTo(Slot.GENESIS);

        for (long slot = DAY_OF_SLOTS + 11; slot <= DAY_OF_SLOTS + 16; slot++) {
            branch.grow(slot, 0, 1, 2, 3);
        }
        assertThat(branch.state().finalised().slot().value()).isGreaterThan(DAY_OF_SLOTS);
    }

    /**
     * Half of the validators saw a supermajority for a checkpoint, were disconnected, and never vote from an earlier
     * source again.
     */
    @Test
    void votesRightAfterTheJustifiedCheckpointNeverExpire() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.WAIT);
        branch.grow(1, 0, 1, 2);
        branch.grow(2, 0, 1, 2);
        branch.grow(3);
        List<Vote> seenByHalf = branch.votes(4, 0, 1, 2);
        for (int slot = 4; slot <= 500; slot++) {
            branch.grow(slot, 3);
        }

        branch.growWith(501, seenByHalf);
        assertThat(branch.state().justified()).isEqualTo(branch.checkpoint(3));
        branch.grow(502, 0, 1, 2, 3);
        branch.grow(503, 0, 1, 2, 3);

        assertThat(branch.state().finalised()).isEqualTo(branch.checkpoint(501));
    }

    @Test
    void theLastValidatorStaysUntilAnotherJoins() {
        BranchFixture branch = new BranchFixture(1, 1, Stall.WAIT);
        branch.grow(1, Map.of(key(0), 0L));
        for (int slot = 2; slot <= 10; slot++) {
            branch.grow(slot, 0);
        }
        assertThat(branch.state().proposers()).isEqualTo(VoteFixture.validators(1, 1_000L));
        assertThat(branch.state().stakeOf(key(0))).isZero();
        assertThat(branch.state().hasSuccessors()).isFalse();

        branch.grow(11, Map.of(key(1), 500L), 0);
        assertThat(branch.state().hasSuccessors()).isTrue();
        for (int slot = 12; slot <= 20; slot++) {
            branch.growWith(slot, branch.allowed(slot, branch.votes(slot, 0, 1)));
        }

        assertThat(branch.state().proposers().keys()).containsExactly(key(1));
    }

    /** Holds for any order in which votes arrive, and for any blocks that include them. */
    @Test
    void everyCheckpointThatBlocksMakeFinalIsFinalByGossipedVotesToo() {
        for (long seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            BranchFixture branch = new BranchFixture(7, 1, Stall.WAIT);
            VotingRules rules = VoteFixture.rules(1, Stall.WAIT);
            VoteBook book = new VoteBook(rules, Slot.GENESIS);
            List<Vote.Content> certified = new ArrayList<>();
            List<Vote> inFlight = new ArrayList<>();
            List<Vote> forBlocks = new ArrayList<>();
            for (int slot = 1; slot <= 60; slot++) {
                book.reach(Slot.of(slot));
                int[] voters = random.ints(0, 7)
                        .distinct()
                        .limit(4 + random.nextInt(4))
                        .toArray();
                List<Vote> cast = slot == 1 ? List.of() : branch.votes(slot, voters);
                inFlight.addAll(cast);
                forBlocks.addAll(cast);
                Collections.shuffle(inFlight, random);
                certified.addAll(deliver(book, inFlight, inFlight.size() / 2));
                boolean isMade = random.nextInt(3) > 0;
                if (isMade) {
                    branch.growWith(slot, forBlocks);
                    forBlocks.clear();
                }
            }
            branch.growWith(61, forBlocks);
            certified.addAll(deliver(book, inFlight, inFlight.size()));

            assertThat(certified.stream().filter(rules::makesFinal).map(Vote.Content::source))
                    .contains(branch.state().finalised());
            assertThat(certified)
                    .extracting(Vote.Content::target)
                    .contains(branch.state().justified());
            assertThat(branch.state().finalised().slot().value()).isPositive();
        }
    }

    /** The parent is in slot 200 and the justified checkpoint in slot 2; every second slot has a checkpoint. */
    @ParameterizedTest
    @CsvSource({"2, false", "4, true", "66, true", "68, false", "136, false", "138, true"})
    void aVoteIsTakenFor32CheckpointsAfterTheJustifiedOneAndBeforeTheParent(long target, boolean isTaken) {
        BranchFixture branch = new BranchFixture(4, 2, Stall.WAIT);
        branch.grow(3, 0, 1, 2);
        branch.grow(200);
        Vote vote = vote(3, branch.checkpoint(target == 2 ? 0 : 2), branch.checkpoint(target));

        if (isTaken) {
            assertThat(branch.allowed(201, List.of(vote))).containsExactly(vote);
        } else {
            assertThat(branch.refusal(201, vote)).isEqualTo(Fault.VOTE_OUT_OF_TIME);
        }
    }

    @Test
    void aBranchLagsOnceItsJustifiedCheckpointIsMoreThanThreeCheckpointsBehind() {
        BranchFixture branch = new BranchFixture(4, 2, Stall.WAIT);
        branch.grow(3, 0, 1, 2);

        branch.grow(8);
        assertThat(branch.state().laggingJustifiedSlot()).isEmpty();
        branch.grow(9);
        assertThat(branch.state().laggingJustifiedSlot()).contains(Slot.of(2));
    }

    @ParameterizedTest
    @CsvSource({"18, 4", "19, 3"})
    void anExclusionNeedsAFinalCheckpointThatIsMoreThanEightCheckpointsOld(long slot, int validators) {
        BranchFixture branch = new BranchFixture(4, 2, Stall.OPERATOR);
        branch.grow(3, 0, 1, 2);
        branch.grow(5, 0, 1, 2);

        branch.growWithRecovery(slot, 2, List.of(key(3)));

        assertThat(branch.state().voters().keys()).hasSize(validators);
    }

    /** Compares each weight with the section "Leak" of the ledger rules, with gaps between blocks and between votes. */
    @Test
    void weightLeaksAndReturnsByOnePartForEachCheckpoint() {
        int interval = 2;
        BranchFixture branch = new BranchFixture(10, interval, Stall.LEAK);
        Random random = new Random(1);
        List<Long> voted = new ArrayList<>();
        long lost = 0;

        for (long parent = 0, slot = 1; slot < 300; parent = slot, slot += random.nextInt(8) == 0 ? 7 : 1) {
            boolean isPresent = slot > 40 && slot < 90 && random.nextInt(4) > 0;
            List<Vote> votes = isPresent ? branch.allowed(slot, branch.votes(slot, 0)) : List.of();
            votes.forEach(vote -> voted.add(vote.target().slot().value()));
            branch.growWith(slot, votes);

            List<Long> evaluated = LongStream.rangeClosed(
                            parent - 2 * interval + 1, Math.min(parent, slot - 2 * interval))
                    .filter(at -> at % interval == 0)
                    .boxed()
                    .toList();
            long missed = evaluated.stream()
                    .filter(at -> at > 8 * interval && !voted.contains(at))
                    .count();
            lost = Math.min(
                    64,
                    Math.max(
                                    0,
                                    lost
                                            - evaluated.stream()
                                                    .filter(voted::contains)
                                                    .count())
                            + missed);
            assertThat(branch.state().voters().now().weightOf(key(0)))
                    .as("weight in slot %s", slot)
                    .isEqualTo((long) Math.ceil(1_000 * (64 - lost) / 64.0));
        }
        assertThat(lost).isEqualTo(64);
    }

    @Test
    void aWaitingChangeNamesTheSuccessorsBeforeTheyVote() {
        BranchFixture branch = new BranchFixture(2, 1, Stall.WAIT);
        assertThat(branch.state().isChanging()).isFalse();

        branch.grow(1, Map.of(key(0), 0L, key(1), 2_000L, key(2), 500L, key(3), 0L));

        BranchFinality state = branch.state();
        assertThat(state.isChanging()).isTrue();
        assertThat(state.successors()).containsExactlyInAnyOrder(key(1), key(2)).isSorted();
        assertThat(VoteFixture.keys(5)).filteredOn(state::mayPropose).containsExactly(key(0), key(1), key(2));
        assertThat(VoteFixture.keys(5)).filteredOn(state::mayVote).containsExactly(key(0), key(1));
    }

    @Test
    void theElectorateOfACheckpointIsThatOfItsBlock() {
        BranchFixture branch = new BranchFixture(1, 1, Stall.WAIT);
        branch.grow(1, Map.of(key(1), 1_000L, key(2), 0L));
        branch.grow(2, 0);
        branch.grow(3, 0);
        assertThat(branch.state().isSupermajorityAlone(key(0))).isTrue();

        branch.grow(4, 0);

        assertThat(branch.state().isSupermajorityAlone(key(0))).isFalse();
        assertThat(branch.state().mayVote(key(2))).as("without a stake").isFalse();
        assertThat(branch.state().votersAt(Slot.of(3)).keys()).containsExactly(key(0));
        assertThat(branch.state().votersAt(Slot.of(4))).isEqualTo(branch.state().voters());
    }

    @Test
    void aBranchKnowsWhichValidatorsHaveVotedLately() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.WAIT);
        branch.grow(5, 0);

        assertThat(branch.state().hasVotedAfter(key(0), 3)).isTrue();
        assertThat(branch.state().hasVotedAfter(key(0), 4)).isFalse();
        assertThat(branch.state().hasVotedAfter(key(1), 3)).isFalse();
    }

    @Test
    void atMost1024ChangesWait() {
        BranchFixture branch = new BranchFixture(1, 1, Stall.WAIT);
        branch.grow(1, VoteFixture.keys(1_024).stream().collect(Collectors.toMap(key -> key, key -> 5L)));
        BranchFinality.Child more =
                new BranchFinality.Child(Slot.of(2), VoteFixture.hash(1), List.of(), Map.of(key(0), 6L), List.of());

        assertThat(branch.state().changesLeft()).isZero();
        assertThat(branch.state().after(more).<Object>fold(after -> after, fault -> fault))
                .isEqualTo(Fault.TOO_MANY_CHANGES);
    }

    @Test
    void aProposerTakesVotesBySourceAndThenTheLatestTargetFirst() {
        BranchFixture branch = new BranchFixture(1, 1, Stall.WAIT);
        Vote old = vote(0, branch.checkpoint(0), branch.checkpoint(1));
        Vote justifying = vote(0, branch.checkpoint(0), branch.checkpoint(2));
        Vote following = vote(0, branch.checkpoint(2), branch.checkpoint(3));

        assertThat(branch.allowed(4, List.of(following, old, justifying))).containsExactly(justifying, old, following);
    }

    @Test
    void aProposerTakesNoMoreVotesThanFitIntoABlock() {
        BranchFixture branch = new BranchFixture(20, 1, Stall.WAIT);
        int[] all = IntStream.range(0, 20).toArray();
        List<Vote> offered = IntStream.range(2, 30)
                .mapToObj(slot -> branch.votes(slot, all))
                .flatMap(List::stream)
                .toList();

        assertThat(branch.allowed(30, offered)).hasSize(BlockVotes.CAST_MAX);
    }

    @Test
    void aBlockInTheSlotOfItsParentAndANegativeStakeAreErrors() {
        BranchFixture branch = new BranchFixture(1, 1, Stall.WAIT);

        assertThatIllegalArgumentException().isThrownBy(() -> branch.growWith(0, List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> branch.grow(1, Map.of(key(0), -1L)));
    }

    @Test
    void votesInDifferentBlocksOfOneBranchAddUp() {
        BranchFixture branch = new BranchFixture(4, 1, Stall.WAIT);
        branch.grow(1);
        List<Vote> votes = branch.votes(2, 0, 1, 2);
        BranchFixture sibling = branch.fork();

        branch.growWith(2, votes.subList(0, 2));
        branch.growWith(3, votes.subList(2, 3));
        sibling.growWith(3, votes.subList(2, 3));

        assertThat(branch.state().justified()).isEqualTo(branch.checkpoint(1));
        assertThat(sibling.state().justified()).isEqualTo(branch.checkpoint(0));
    }

    @Test
    void aValidatorLeavesIfAnotherStaysButIsThenNoSuccessor() {
        BranchFixture branch = new BranchFixture(2, 1, Stall.WAIT);
        branch.grow(1, Map.of(key(0), 0L));
        for (int slot = 2; slot <= 4; slot++) {
            branch.grow(slot, 0, 1);
        }
        assertThat(branch.state().proposers().keys()).containsExactly(key(1));

        branch.grow(5, Map.of(key(1), 0L));

        assertThat(branch.state().hasSuccessors()).isFalse();
    }

    /** @return the contents that get a certificate through these votes */
    private static List<Vote.Content> deliver(VoteBook book, List<Vote> inFlight, int count) {
        List<Vote.Content> certified = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            VoteResult voteResult = book.add(inFlight.remove(0), VoteFixture.electorate(7));
            ((VoteResult.Taken) voteResult).complete().map(Certificate::content).ifPresent(certified::add);
        }
        return certified;
    }
}
