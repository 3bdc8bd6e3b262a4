package org.kindling.peer.core;

import java.util.Optional;
import org.kindling.peer.core.chain.state.MemberTransactions;
import org.kindling.peer.core.chain.state.Members;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.Credential;

/** What the best chain of this peer says about members. */
final class MemberLedger {
    /** Without a final checkpoint for so many checkpoints the ledger may be old. */
    private static final long OLD_CHECKPOINTS = 10;

    private final PeerComponents components;
    private final NetworkSpec spec;
    private final MemberTransactions rules;

    MemberLedger(PeerComponents components) {
        this.components = components;
        this.spec = components.setup.spec();
        this.rules = new MemberTransactions(spec);
    }

    Members.Status status(PublicKey key) {
        return Members.status(this::account, key);
    }

    /**
     * Whether the turns or votes of this key count, or will after the pending changes. Rationale: that outlasts its
     * role, until the old and the new validators have made the change final together.
     */
    boolean isValidator(PublicKey key) {
        BranchFinality head = components.chain.votesInBlocks();
        return head.mayVote(key) || head.mayPropose(key);
    }

    /** Whether a peer with this node key that runs with this validator key has a right to links. */
    boolean counts(PublicKey node, PublicKey validator) {
        return status(node).role().isPresent() || isValidator(node) || isValidator(validator);
    }

    /** Why a credential does not admit this key in the next block, apart from its signatures. */
    Optional<Fault> joinFault(PublicKey key, Credential credential) {
        return rules.joinFault(this::account, key, credential, nextHeight());
    }

    /**
     * Whether decisions may exist that this peer lacks: at a new or returning peer, and in an outage. Rationale: new
     * blocks prove nothing, because a validator makes them alone, too.
     */
    boolean isOld(long nowMillis) {
        long ageSlots = spec.slotAt(nowMillis).value()
                - components.finality.lastFinal().slot().value();
        return ageSlots > OLD_CHECKPOINTS * spec.voting().checkpointSlots();
    }

    /** Whether a link has blocks that this peer lacks, apart from the next one. */
    boolean isBehind() {
        return components.sync.isAwaitingHeaders()
                || components.chain.bestHeader().height().isAbove(nextHeight());
    }

    /** Whether this peer could vote now, as far as its chain, clock and disk are concerned. */
    boolean isSynced() {
        return components.chain.height().isAbove(Height.GENESIS)
                && !isBehind()
                && !components.clock.isOff()
                && !components.isStorageBroken;
    }

    Account account(Address address) {
        return components.chain.state().account(address);
    }

    Height nextHeight() {
        return components.chain.height().next();
    }
}
