package org.kindling.peer.core.consensus.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.consensus.finality.VoteFixture.checkpoint;
import static org.kindling.peer.core.consensus.finality.VoteFixture.key;
import static org.kindling.peer.core.consensus.finality.VoteFixture.vote;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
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
