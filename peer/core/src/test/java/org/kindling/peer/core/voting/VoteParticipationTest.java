package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.consensus.finality.VoteBook;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

final class VoteParticipationTest {
    private static final List<KeyPair> FOUNDERS = StakeChainFixture.keys(4);
    private static final KeyPair NEW = BlockFixture.key("new validator");
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, FOUNDERS);

    @Test
    void untilAChangeIsCompleteTheValidatorsBeforeItCountToo() {
        List<KeyPair> keys = new ArrayList<>(FOUNDERS);
        keys.add(NEW);
        StakeChainFixture branch = new StakeChainFixture(SPEC, keys, address(NEW), 0);
        branch.order(BlockFixture.ALICE, new Payload.Stake(NEW.publicKey(), Amount.of(10_000)));
        KeyPair[] founders = FOUNDERS.toArray(KeyPair[]::new);
        while (!branch.chain().votesInBlocks().voters().now().contains(NEW.publicKey())) {
            branch.grow(founders);
        }
        Slot now = Slot.of(branch.blocks().size());
        VoteBook book = new VoteBook(VotingRules.of(SPEC), now);
        for (Vote vote : branch.votes(NEW, FOUNDERS.get(0), FOUNDERS.get(1))) {
            book.add(vote, branch.chain().votesInBlocks().voters());
        }

        double votedLately = new VoteParticipation(branch.chain(), book, 1, () -> false, key -> false)
                .turnout(now, 10)
                .votedLately();

        assertThat(votedLately).as("two of the four founders").isEqualTo(0.5);
    }
}
