package org.kindling.peer.core.chain.payload;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;

/** Effect of a block on stakes: the change per validator, appointments, and the burnt units. */
public final class StakeChanges {
    private final Map<PublicKey, Long> stakes = new TreeMap<>();
    private final Map<PublicKey, Long> appointed = new TreeMap<>();
    private Amount burnt = Amount.ZERO;

    /** @param units negative if the stake falls */
    public void add(PublicKey validator, long units) {
        stakes.merge(validator, units, Long::sum);
    }

    public void appoint(PublicKey validator, long stake) {
        appointed.put(validator, stake);
    }

    public void burn(Amount amount) {
        burnt = burnt.plus(amount);
    }

    public Map<PublicKey, Long> stakes() {
        return Collections.unmodifiableMap(stakes);
    }

    /** The new stakes of validators that were appointed or removed. */
    public Map<PublicKey, Long> appointed() {
        return Collections.unmodifiableMap(appointed);
    }

    public int validators() {
        return stakes.size() + appointed.size();
    }

    public Amount burnt() {
        return burnt;
    }

    @Override
    public String toString() {
        return "stakes " + stakes + ", appointed " + appointed + ", burnt " + burnt;
    }
}
