package org.kindling.peer.core.membership;

import java.util.Optional;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.operation.StorageRetry;
import org.kindling.peer.core.rules.Rest;
import org.kindling.peer.core.session.ClockWatch;
import org.kindling.peer.core.sync.Sync;
import org.kindling.peer.core.voting.Finality;
import org.kindling.peer.core.voting.OwnVotes;
import org.kindling.peer.core.voting.VotingClock;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.membership.Credential;

/** What the best chain of this peer says about members. */
public final class MemberLedger {
    /** Without a final checkpoint for so many checkpoints the ledger may be old. */
    private static final long OLD_CHECKPOINTS = 10;

    /** Enough for a validator that has just started to fetch a few blocks and say so. */
    private static final long WAKE_CHECKPOINTS = 8;

    private final NetworkSpec spec;
    private final Chain chain;
    private final Finality finality;
    private final Rest rest;
    private final Sync sync;
    private final ClockWatch clock;
    private final StorageRetry storage;
    private final OwnVotes ownVotes;
    private final MemberRules rules;

    public MemberLedger(
            NetworkSpec spec,
            Chain chain,
            Finality finality,
            Rest rest,
            Sync sync,
            ClockWatch clock,
            StorageRetry storage,
            OwnVotes ownVotes) {
        this.ownVotes = ownVotes;
        this.spec = spec;
        this.chain = chain;
        this.finality = finality;
        this.rest = rest;
        this.sync = sync;
        this.clock = clock;
        this.storage = storage;
        this.rules = new MemberRules(spec);
    }

    MemberEntry status(PublicKey key) {
        return chain.state().member(key);
    }

    /**
     * Whether the turns or votes of this key count, or will after the pending changes. Rationale: that outlasts its
     * role, until the old and the new validators have made the change final together.
     */
    boolean isValidator(PublicKey key) {
        return isValidator(chain.votesInBlocks(), key);
    }

    private static boolean isValidator(BranchFinality votes, PublicKey key) {
        return votes.mayVote(key) || votes.mayPropose(key);
    }

    /** Whether this key is appointed as a validator, and counts from its first sign of life. */
    boolean isAwaited(PublicKey key) {
        return chain.state().isAwaited(key);
    }

    /** Whether others must give this administrator notice before they end its role. */
    boolean needsNotice(PublicKey admin) {
        return rules.needsNotice(chain.stateNow(), admin);
    }

    /** Whether a peer with this node key that runs with this validator key has a right to links. */
    boolean counts(PublicKey node, PublicKey validator) {
        return counts(chain.ledgerState(), node, validator);
    }

    /** The same after a block of any branch. */
    static boolean counts(LedgerState after, PublicKey node, PublicKey validator) {
        return after.accounts().member(node).role().isPresent()
                || isValidator(after.votes(), node)
                || isValidator(after.votes(), validator)
                || after.accounts().isAwaited(validator);
    }

    /** Why a credential does not admit this key in the next block, apart from its signatures. */
    Optional<Fault> joinFault(PublicKey key, Credential credential) {
        return rules.joinFault(chain.stateNow(), key, credential, nextHeight());
    }

    /**
     * Whether decisions may exist that this peer lacks: at a new or returning peer, and in an outage. Rationale: new
     * blocks prove nothing, because a validator makes them alone, too.
     */
    boolean isOld(long nowMillis) {
        return !rest.isResting() && mayBeOld(nowMillis);
    }

    /** Also during a rest, which may have been interrupted while this peer was away. */
    boolean mayBeOld(long nowMillis) {
        long ageSlots = spec.slotAt(nowMillis).value() - lastFinalSlot().value();
        return ageSlots > OLD_CHECKPOINTS * spec.voting().checkpointSlots();
    }

    /** Whether a link has blocks that this peer lacks, apart from the next one. */
    boolean isBehind() {
        return sync.isAwaitingHeaders() || chain.bestHeader().height().isAbove(nextHeight());
    }

    /** Whether this peer could vote now, as far as its chain, clock, disk and key are concerned. */
    boolean isSynced() {
        return chain.height().isAbove(Height.GENESIS)
                && !isBehind()
                && chain.isComplete()
                && !clock.isOff()
                && !ownVotes.isHindered()
                && !storage.isBroken();
    }

    /**
     * Whether the validators bear out the local clock: by a link, or by a path and a block that is no older than their
     * longest rest. Rationale: other members may have the same wrong time zone, to a slow clock an old block looks new,
     * and while no validator runs, waiting costs nothing.
     */
    boolean knowsTimeOfValidators(ValidatorPaths paths, long nowMillis) {
        return ownVotes.isClockComparedWithVoter()
                || (paths.mayReachAny()
                        && nowMillis - chain.headHeader().timeMillis()
                                <= rest.active().rules().idleMillis() + VotingClock.toleranceMillis(spec));
    }

    /**
     * Ends a rest for a validator that is linked since then and cannot vote. Rationale: after the loss of its disk it
     * waits for new votes. The pauses grow fourfold, because votes may not be what it lacks.
     */
    void wakeFor(long sinceMillis, long nowMillis) {
        long firstMillis = WAKE_CHECKPOINTS
                * spec.voting().checkpointSlots()
                * spec.voting().slotMillis();
        if (rest.isResting()
                && nowMillis - sinceMillis
                        >= Math.max(firstMillis, 4 * (chain.headHeader().timeMillis() - sinceMillis))) {
            rest.interrupt();
        }
    }

    boolean mayPropose(PublicKey key) {
        return chain.votesInBlocks().proposers().contains(key);
    }

    boolean isAllFinal() {
        return rest.isAllFinal();
    }

    Account account(Address address) {
        return chain.state().account(address);
    }

    Height nextHeight() {
        return chain.height().next();
    }

    Slot lastFinalSlot() {
        return finality.lastFinal().slot();
    }

    boolean isSupermajorityAlone(PublicKey validator) {
        return chain.votesInBlocks().isSupermajorityAlone(validator);
    }
}
