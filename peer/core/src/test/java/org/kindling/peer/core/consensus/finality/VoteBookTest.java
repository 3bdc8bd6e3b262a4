package org.kindling.peer.core.consensus.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.consensus.finality.VoteFixture.checkpoint;
import static org.kindling.peer.core.consensus.finality.VoteFixture.vote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.core.consensus.finality.VoteResult.Reason;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.ledger.Voting.Stall;

final class VoteBookTest {
    private static final Checkpoint ROOT = checkpoint(0, 0);
    private static final Electorate FOUR = VoteFixture.electorate(4);
    private static final int WINDOW = 32;

    private final VoteBook book = new VoteBook(VoteFixture.rules(1, Stall.WAIT), Slot.GENESIS);

    private List<Certificate> cast(Checkpoint source, Checkpoint target, int... voters) {
        book.reach(target.slot());
        List<Certificate> complete = new ArrayList<>();
        for (int voter : voters) {
            complete.addAll(((VoteResult.Taken) book.add(vote(voter, source, target), FOUR))
                    .complete().stream().toList());
        }
        return complete;
    }

    @Test
    void moreThanTwoThirdsFormOneCertificate() {
        Checkpoint one = checkpoint(1, 1);

        assertThat(cast(ROOT, one, 0, 1)).isEmpty();
        List<Certificate> third = cast(ROOT, one, 2);
        List<Certificate> fourth = cast(ROOT, one, 3);

        assertThat(third).hasSize(1);
        assertThat(third.get(0).content().target()).isEqualTo(one);
        assertThat(third.get(0).signers())
                .containsExactlyInAnyOrder(VoteFixture.key(0), VoteFixture.key(1), VoteFixture.key(2));
        assertThat(third.get(0).electorate()).isEqualTo(FOUR);
        assertThat(fourth).isEmpty();
    }

    @Test
    void exactlyTwoThirdsAreNoSupermajority() {
        Electorate three = VoteFixture.electorate(3);

        VoteResult first = book.add(vote(0, ROOT, checkpoint(1, 1)), three);
        VoteResult second = book.add(vote(1, ROOT, checkpoint(1, 1)), three);

        assertThat(first).isEqualTo(new VoteResult.Taken(Optional.empty(), List.of()));
        assertThat(second).isEqualTo(new VoteResult.Taken(Optional.empty(), List.of()));
    }

    @Test
    void votesCountByWeight() {
        Map<PublicKey, Long> weights = new LinkedHashMap<>();
        VoteFixture.keys(4).forEach(key -> weights.put(key, 1L));
        weights.put(VoteFixture.key(0), 100L);

        VoteResult heavy = book.add(vote(0, ROOT, checkpoint(1, 1)), Electorate.of(Validators.of(weights)));

        assertThat(((VoteResult.Taken) heavy).complete()).isPresent();
    }

    @Test
    void aVoteUnderOtherRulesOrForNoCheckpointIsIgnored() {
        VoteBook other = new VoteBook(
                new VotingRules(VoteFixture.NETWORK, 2, 2, Stall.WAIT, Voting.Operators.NONE), Slot.GENESIS);
        VoteBook coarse = new VoteBook(VoteFixture.rules(2, Stall.WAIT), Slot.GENESIS);

        assertThat(other.add(vote(0, ROOT, checkpoint(2, 1)), FOUR))
                .isEqualTo(new VoteResult.PassedOver(Reason.NOT_OURS));
        assertThat(coarse.add(vote(0, ROOT, checkpoint(1, 1)), FOUR))
                .isEqualTo(new VoteResult.PassedOver(Reason.NO_CHECKPOINT));
    }

    /**
     * The guilty validator sent this peer two other votes, so the peer ignored the third, which was decisive elsewhere.
     */
    @Test
    void aCertificateFromAnotherPeerReplacesMissedVotes() {
        Checkpoint one = checkpoint(1, 1);
        cast(ROOT, checkpoint(1, 7), 3);
        cast(ROOT, checkpoint(1, 8), 3);
        cast(ROOT, one, 0, 1);
        assertThat(book.add(vote(3, ROOT, one), FOUR)).isEqualTo(new VoteResult.PassedOver(Reason.ONE_TOO_MANY));
        List<Vote> votes = List.of(vote(0, ROOT, one), vote(1, ROOT, one), vote(3, ROOT, one));
        Certificate theirs = Certificate.of(votes.get(0).content(), FOUR, votes);

        assertThat(book.learn(theirs)).contains(theirs);
        assertThat(book.learn(theirs)).isEmpty();
    }

    @Test
    void oldVotesAreOfferedToBlocksUntilBlocksJustifyTheirTarget() {
        Checkpoint one = checkpoint(1, 1);
        cast(ROOT, one, 0, 1, 2);
        cast(ROOT, checkpoint(2, 2), 0, 1);

        book.reach(Slot.of(1_000));
        List<Vote> afterAnOutage = book.votesForBlocks();
        book.justifiedInBlocks(one.slot());

        assertThat(afterAnOutage).extracting(Vote::target).containsExactly(one, one, one);
        assertThat(book.votesForBlocks()).isEmpty();
    }

    @Test
    void aVoteCountsOnceAndOnlyFromAValidator() {
        assertThat(book.add(vote(7, ROOT, checkpoint(1, 1)), FOUR))
                .isEqualTo(new VoteResult.PassedOver(Reason.NO_VALIDATOR));
        cast(ROOT, checkpoint(1, 1), 0, 1);

        assertThat(book.add(vote(1, ROOT, checkpoint(1, 1)), FOUR)).isInstanceOf(VoteResult.AlreadyKnown.class);
        assertThat(cast(ROOT, checkpoint(1, 1), 2)).hasSize(1);
    }

    @Test
    void doubleVotesAndSurroundVotesProveGuilt() {
        cast(ROOT, checkpoint(1, 1), 0, 1, 2, 3);
        cast(checkpoint(1, 1), checkpoint(3, 3), 0);

        VoteResult around = book.add(vote(0, ROOT, checkpoint(4, 4)), FOUR);
        VoteResult second = book.add(vote(0, checkpoint(1, 1), checkpoint(3, 9)), FOUR);

        assertThat(((VoteResult.Taken) around).guilt())
                .extracting(TwoVotes::validator)
                .containsExactly(VoteFixture.key(0));
        assertThat(((VoteResult.Taken) second).guilt()).hasSize(2);
        assertThat(book.add(vote(0, checkpoint(1, 1), checkpoint(3, 10)), FOUR))
                .isEqualTo(new VoteResult.PassedOver(Reason.ONE_TOO_MANY));
    }

    /** Otherwise one validator could move the clock of all others. */
    @Test
    void aVoteForAFutureSlotIsNotKept() {
        assertThat(book.add(vote(0, ROOT, checkpoint(2, 1)), FOUR))
                .isEqualTo(new VoteResult.PassedOver(Reason.TOO_EARLY));
        assertThat(book.votesKept()).isZero();

        book.reach(Slot.of(1));

        assertThat(book.add(vote(0, ROOT, checkpoint(2, 1)), FOUR)).isInstanceOf(VoteResult.Taken.class);
    }

    @Test
    void aLateVoteStillProvesGuiltAfterFinality() {
        cast(ROOT, checkpoint(1, 1), 0, 1, 2, 3);
        cast(checkpoint(1, 1), checkpoint(2, 2), 0, 1, 2, 3);

        VoteResult late = book.add(vote(3, ROOT, checkpoint(1, 9)), FOUR);

        assertThat(((VoteResult.Taken) late).guilt()).hasSize(1);
    }

    @Test
    void duringALongStallOnlyAWindowOfVotesIsKept() {
        for (int slot = 1; slot <= 10_000; slot++) {
            cast(ROOT, checkpoint(slot, slot), 0, 1);
        }

        assertThat(book.votesKept()).isEqualTo(2 * WINDOW);
        assertThat(book.votesForBlocks()).hasSize(2 * WINDOW);
        assertThat(book.add(vote(2, ROOT, checkpoint(9_000, 9_000)), FOUR))
                .isEqualTo(new VoteResult.PassedOver(Reason.TOO_LATE));
        assertThat(cast(ROOT, checkpoint(10_001, 1), 0, 1, 2)).hasSize(1);
    }

    @Test
    void aVoteCountsFromOneCheckpointBeforeItsSlotUntil32After() {
        Vote oldest = vote(0, ROOT, checkpoint(69, 1));
        Vote newest = vote(0, ROOT, checkpoint(101, 1));
        book.reach(Slot.of(100));

        assertThat(book.add(vote(0, ROOT, checkpoint(68, 1)), FOUR))
                .isEqualTo(new VoteResult.PassedOver(Reason.TOO_LATE));
        assertThat(book.contains(oldest)).isFalse();
        book.add(newest, FOUR);
        book.add(oldest, FOUR);

        assertThat(List.of(68L, 69L, 101L, 102L))
                .filteredOn(slot -> book.isInTime(Slot.of(slot)))
                .containsExactly(69L, 101L);
        assertThat(book.contains(oldest)).isTrue();
        assertThat(book.votes()).containsExactly(oldest, newest);
        assertThat(book.latestOf(VoteFixture.key(0))).contains(newest);
    }

    @Test
    void aCertificateUnderOtherRulesIsIgnored() {
        List<Vote> votes = certificate(1).votes().stream()
                .map(VoteFixture::underOtherRules)
                .toList();

        assertThat(book.learn(Certificate.of(votes.get(0).content(), FOUR, votes)))
                .isEmpty();
    }

    @Test
    void atMost1024OldCertificatesAreKeptForBlocks() {
        book.reach(Slot.of(2_000));

        for (int slot = 1; slot <= 1_025; slot++) {
            Certificate old = certificate(slot);
            assertThat(book.learn(old)).contains(old);
        }

        assertThat(book.votesForBlocks()).hasSize(3 * 1_024);
    }

    /** The block that contained the votes may be replaced by one without them. */
    @ParameterizedTest
    @CsvSource({"1, 32, 3", "1, 33, 0", "0, 33, 3"})
    void aCertificateIsDroppedOnlyWhenItIsOldAndInBlocks(long justified, long now, int offered) {
        book.learn(certificate(1));
        book.justifiedInBlocks(Slot.of(justified));
        book.reach(Slot.of(now));

        book.justifiedInBlocks(Slot.GENESIS);

        assertThat(book.votesForBlocks()).hasSize(offered);
    }

    private static Certificate certificate(long slot) {
        List<Vote> votes = Stream.of(0, 1, 2)
                .map(voter -> vote(voter, ROOT, checkpoint(slot, 1)))
                .toList();
        return Certificate.of(votes.get(0).content(), FOUR, votes);
    }
}
