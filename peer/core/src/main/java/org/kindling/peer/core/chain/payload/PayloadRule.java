package org.kindling.peer.core.chain.payload;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payment;

/**
 * What one payload needs, and what it does to the state.
 *
 * <p>{@code PayloadRules} selects the rule, and first checks what holds for all kinds. Cost, nonce and signatures are
 * handled elsewhere.
 */
public interface PayloadRule {
    /** What the rules of a network must have for this payload, which gives its first version. */
    Feature feature();

    /**
     * Why the payload is invalid; empty if it is valid.
     *
     * @param state before the transaction
     */
    Optional<Fault> fault(StateView state, RuleContext context);

    /** Applies a valid payload, whose cost is debited and whose {@link #payments} are credited. */
    void apply(StateEditor state, StakeChanges stakes, RuleContext context);

    /** What it credits to other accounts. */
    default List<Payment> payments() {
        return List.of();
    }

    /** Whether a payload that may pay a fee administers the network, so that it needs no quota. */
    default boolean administers(StateView state, PublicKey sender) {
        return false;
    }
}
