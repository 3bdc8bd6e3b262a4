package org.kindling.peer.core.consensus.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.kindling.peer.core.consensus.finality.VoteFixture.checkpoint;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.StakeStateFixture;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

final class VotingRulesTest {
    private static Vote link(long source, long target) {
        return VoteFixture.vote(0, checkpoint(source, 0), checkpoint(target, 1));
    }

    @Test
    void onlyOwnVotesFromOneCheckpointToTheNextMakeItFinal() {
        VotingRules rules = VoteFixture.rules(2, Voting.Stall.WAIT);

        assertThat(List.of(link(2, 4), link(2, 6), link(3, 5), VoteFixture.underOtherRules(link(2, 4))))
                .filteredOn(vote -> rules.makesFinal(vote.content()))
                .containsExactly(link(2, 4));
    }

    @Test
    void validatorsVoteAfterThreeQuartersOfTheSlot() {
        NetworkSpec spec = StakeStateFixture.SPEC;

        assertThat(VotingRules.votedAtMillis(spec, Slot.of(2))).isEqualTo(spec.genesisTimeMillis() + 2_750);
    }

    @Test
    void checkpointsAreAtLeastOneSlotApart() {
        assertThatIllegalArgumentException().isThrownBy(() -> VoteFixture.rules(0, Voting.Stall.WAIT));
    }
}
