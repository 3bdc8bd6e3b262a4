package org.kindling.peer.core.chain.state;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Vote;

/**
 * Rewards for the votes in a block: the vote reward for each validator that voted for the latest checkpoint, and an
 * eighth of it per such validator for the producer of the block.
 *
 * <p>Rewards depend on the block alone. Rationale: the history of an account can then be derived from blocks.
 */
public final class VoteRewards {
    private static final int PRODUCERS_PART = 8;

    private final NetworkSpec spec;

    public VoteRewards(NetworkSpec spec) {
        this.spec = spec;
    }

    /** The reward per address that this block pays for votes. */
    public Map<Address, Amount> of(Block block) {
        return of(block.header(), block.votes());
    }

    /** The same from two parts of a block. */
    public Map<Address, Amount> of(BlockHeader header, BlockVotes votes) {
        return of(header.timeMillis(), header.producer(), votes);
    }

    Map<Address, Amount> of(long timeMillis, Address producer, BlockVotes votes) {
        Amount each = spec.voting().staking().voteReward();
        Map<Address, Amount> rewards = new LinkedHashMap<>();
        if (each.isZero() || votes.cast().isEmpty()) {
            return rewards;
        }
        long interval = spec.voting().checkpointSlots();
        long latest = (spec.slotAt(timeMillis).value() - 1) / interval * interval;
        Set<PublicKey> rewarded = new TreeSet<>();
        for (Vote vote : votes.cast()) {
            if (vote.target().slot().value() == latest && rewarded.add(vote.validator())) {
                rewards.merge(Address.of(vote.validator()), each, Amount::plus);
            }
        }
        rewards.merge(producer, Amount.of(each.units() * rewarded.size() / PRODUCERS_PART), Amount::plus);
        return rewards;
    }
}
