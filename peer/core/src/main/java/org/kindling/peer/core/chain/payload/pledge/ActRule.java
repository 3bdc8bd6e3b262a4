package org.kindling.peer.core.chain.payload.pledge;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.protocol.Fault;

/** What one act needs and does, besides the units that it moves. */
interface ActRule {
    /** The fault, unless the condition holds. */
    static Optional<Fault> unless(boolean holds, Fault fault) {
        return holds ? Optional.empty() : Optional.of(fault);
    }

    Optional<Fault> fault(StateView state, RuleContext context);

    void apply(StateEditor state, RuleContext context);
}
