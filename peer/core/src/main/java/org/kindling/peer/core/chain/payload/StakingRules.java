package org.kindling.peer.core.chain.payload;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * What the rules about stakes share.
 *
 * <p>Slashing takes half of all that is staked on a guilty validator, whether it is unstaked before or after the proof.
 * Each owner loses its half on withdrawal. Rationale: a proof of guilt then changes one account instead of one per
 * owner.
 */
public record StakingRules(NetworkSpec spec) {
    /** Why this network has no staking: it appoints its validators, or has none. Empty if it has staking. */
    public Optional<Fault> networkFault() {
        if (spec.membership().isOn()) {
            return Optional.of(Fault.STAKING_BY_APPOINTMENT);
        }
        return spec.voting().isOn() ? Optional.empty() : Optional.of(Fault.STAKING_UNKNOWN);
    }

    public boolean isTooSmall(Amount stake) {
        return stake.isLessThan(spec.voting().staking().least());
    }

    /** The first block that may withdraw what was unstaked at this height. */
    public Height firstFree(Height unstaked) {
        return Height.of(unstaked.value() + spec.voting().staking().lockedBlocks() + 1);
    }

    /** The units that a withdrawal returns of this staked amount. */
    public static Amount due(StateView state, PublicKey validator, Amount staked) {
        return state.isGuilty(validator) ? Amount.of(staked.units() - staked.units() / 2) : staked;
    }
}
