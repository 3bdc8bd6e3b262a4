package org.kindling.peer.core.chain.state;

import java.util.List;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.Offices;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.membership.MemberRole;

/** When a {@link RuleChange} may take effect, by the state before its block. Signatures are checked elsewhere. */
public final class RuleChangeRules {
    private final NetworkSpec spec;
    private final NetworkId network;

    public RuleChangeRules(NetworkSpec spec) {
        this.spec = spec;
        this.network = spec.id();
    }

    /** Whether the block on this state, which is that after the given height, may contain the change. */
    public boolean isDue(RuleChange change, LedgerState before, Height height) {
        return isPossible(change.content(), ActiveRules.of(before.accounts()))
                && isApproved(change, before)
                && isReady(change, before)
                && isFinal(change.content().from(), before, height);
    }

    /** Whether this is the next decision of this network, and changes something that it can change. */
    public boolean isPossible(RuleChange.Content content, ActiveRules active) {
        RuleSet next = content.rules();
        return isOurs(content)
                && content.sequence() == active.sequence()
                && next.version() >= active.rules().version()
                && !next.equals(active.rules())
                && (!next.rests() || spec.rules().needsValidators())
                && (next.quotaBytes() == 0 || spec.membership().isOn());
    }

    public boolean isOurs(RuleChange.Content content) {
        return content.network().equals(network);
    }

    /** Administrators decide, or validators in a network without members. */
    public boolean mayApprove(PublicKey key, LedgerState state) {
        return spec.membership().isOn()
                ? state.accounts().isAdmin(key)
                : state.votes().voters().contains(key);
    }

    /** Approvers must stay administrators under the new rules, so that an upgrade leaves enough of them. */
    public boolean isApproved(RuleChange change, LedgerState state) {
        List<PublicKey> keys = change.approvers();
        StateView after = Preview.under(change.content().rules().version(), state.accounts());
        return spec.membership().isOn()
                ? keys.stream()
                                .filter(key -> Offices.holds(after, key, MemberRole.ADMIN))
                                .count()
                        >= spec.membership().adminsNeeded()
                : state.votes().voters().isSupermajority(keys);
    }

    /** A new version needs validators that can make its blocks final. */
    public boolean isReady(RuleChange change, LedgerState state) {
        return !isUpgrade(change.content(), state) || state.votes().voters().isSupermajority(change.readyValidators());
    }

    public static boolean isUpgrade(RuleChange.Content content, LedgerState state) {
        return content.rules().version()
                > ActiveRules.of(state.accounts()).rules().version();
    }

    /** The state has the slot of the final checkpoint but not its height; each later slot has at most one block. */
    public static boolean isFinal(Height from, LedgerState state, Height height) {
        BranchFinality votes = state.votes();
        long laterMax = votes.slot().value() - votes.finalised().slot().value();
        return height.value() - laterMax >= from.value();
    }
}
