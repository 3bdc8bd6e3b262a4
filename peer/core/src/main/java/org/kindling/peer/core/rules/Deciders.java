package org.kindling.peer.core.rules;

import java.util.List;
import org.kindling.peer.boundary.RuleStatus;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.state.RuleChangeRules;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.RuleChange;

/** Who decides on a change of the rules, and how: validators by signatures, or miners by signals in their blocks. */
sealed interface Deciders permits ValidatorDeciders, MinerDeciders {
    static Deciders of(PeerSetup setup, Chain chain, RuleChangeRules rules) {
        return setup.spec().voting().isOn()
                ? new ValidatorDeciders(setup, chain, rules)
                : new MinerDeciders(setup, chain);
    }

    /** Whether proposals go to other peers and the decision into a block. Otherwise only headers show them. */
    boolean publishesDecisions();

    boolean mayApprove(PublicKey key);

    /** Whether the validator of this peer should state that it knows the rules of this change. */
    boolean needsOwnReadiness(RuleChange change);

    /** The validators that have not stated that. */
    List<PublicKey> unready(RuleChange change);

    /** How many of the latest blocks signal the version of this change. */
    int signals(RuleChange change);

    RuleStatus.Wait waitOf(RuleChange change);

    /** The latest version that the network has decided on and this peer does not know; 0 if there is none. */
    int unknownVersion(List<RuleChange> proposals);
}
