package org.kindling.peer.core.chain.state;

import org.kindling.protocol.Check;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The number of units that exist at each height.
 *
 * <p>Each block creates the network's reward until the supply would exceed {@link Amount#MAX}. The last rewarded block
 * creates the rest, later ones nothing. Rationale: as the sum of all balances never exceeds the maximum, no single
 * balance can (CVE-2010-5139).
 */
public final class Issuance {
    private final Amount genesisSupply;
    private final long reward;
    private final long room;

    public Issuance(NetworkSpec spec) {
        this.genesisSupply = spec.genesisSupply();
        this.reward = spec.blockReward().units();
        this.room = Amount.MAX_UNITS - genesisSupply.units();
    }

    /** The units created by the block at this height, which must be above genesis. */
    public Amount rewardAt(Height height) {
        Check.argument(!height.isGenesis(), "genesis has no reward");
        if (reward == 0) {
            return Amount.ZERO;
        }
        long fullRewards = room / reward;
        if (height.value() <= fullRewards) {
            return Amount.of(reward);
        }
        return height.value() == fullRewards + 1 ? Amount.of(room % reward) : Amount.ZERO;
    }

    /** The sum of all balances after the block at this height. */
    public Amount supplyAt(Height height) {
        boolean isExhausted = reward > 0 && height.value() > room / reward;
        return isExhausted ? Amount.MAX : genesisSupply.plus(Amount.of(reward * height.value()));
    }
}
