package org.kindling.peer.core.rules;

import java.util.function.BooleanSupplier;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.chain.state.BlockEnd;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;

/**
 * Whether the network rests: everything at the head is final, no block could include anything, the longest rest is not
 * over, and no period for an objection is about to end. Then no block or vote is made or expected.
 *
 * <p>Only a block ends a rest. Rationale: validators then agree on it without a further message, and for finality a
 * rest is the same as an outage of all validators, from which it always recovers.
 */
public final class Rest {
    /** A rest counts from the newest block, but at the latest from so long after the final checkpoint. */
    private static final long FINAL_AGE_CHECKPOINTS = 16;

    private final NetworkSpec spec;
    private final Chain chain;
    private final Mempool mempool;
    private final BooleanSupplier hasOtherWork;

    private Hash head = Hash.ZERO;
    private Hash interrupted = Hash.ZERO;
    private ActiveRules active;
    private long wakeMillis = Long.MAX_VALUE;
    private long mempoolChanges = -1;
    private boolean hasTransactions;

    private long nowMillis;
    private Slot quiet = Slot.GENESIS;

    /** @param hasOtherWork whether the next block is needed for something that is not a transaction or a vote */
    public Rest(NetworkSpec spec, Chain chain, Mempool mempool, BooleanSupplier hasOtherWork, long nowMillis) {
        this.spec = spec;
        this.chain = chain;
        this.mempool = mempool;
        this.hasOtherWork = hasOtherWork;
        this.active = ActiveRules.of(chain.state());
        this.nowMillis = nowMillis;
        if (isAllFinal()) {
            noteQuiet();
        }
    }

    /** Called before each event is handled. */
    public void advanceTo(long millis) {
        if (active().rules().rests() && spec.slotAt(millis).isAfter(spec.slotAt(nowMillis))) {
            // With the time, transactions expire or become valid.
            mempoolChanges = -1;
        }
        nowMillis = millis;
        if (isAllFinal() && !hasWork()) {
            noteQuiet();
        }
    }

    private void noteQuiet() {
        quiet = Slot.of(Math.min(spec.slotAt(nowMillis).value(), end().value() - 1));
    }

    /** The rules after the head. */
    public ActiveRules active() {
        if (!head.equals(chain.headHeader().id())) {
            head = chain.headHeader().id();
            active = ActiveRules.of(chain.state());
            wakeMillis = BlockEnd.wakeMillis(spec, chain.state());
            mempoolChanges = -1;
        }
        return active;
    }

    /** Whether the head needs no further vote. */
    public boolean isAllFinal() {
        return active().isAllFinal(chain.votesInBlocks());
    }

    public boolean isResting() {
        return isAllFinal() && end().isAfter(spec.slotAt(nowMillis)) && !hasWork();
    }

    /** Whether the network rests, or did so until the last two checkpoints, so that new votes are not due yet. */
    public boolean wasRestingLately() {
        return isAllFinal()
                && spec.slotAt(nowMillis).value() - quiet.value()
                        <= 2L * spec.voting().checkpointSlots();
    }

    /** When the next block is due if nothing happens; 0 while the network does not rest. */
    public long untilMillis() {
        return isResting() ? spec.beginOf(end()) : 0;
    }

    /** The latest slot in which no block was expected; a stall counts from there. */
    public Slot quietSlot() {
        return quiet.orLater(active().woken());
    }

    /**
     * The first slot in which a block may be made. A rest ends with the next slot. Rationale: in the middle of one,
     * several proposers would have the turn at once.
     */
    public Slot nextBlockSlot() {
        if (!isAllFinal()) {
            return Slot.GENESIS;
        }
        return isResting() ? end() : quiet.plus(1);
    }

    /** The first block after a break may only carry old votes, and wallets refuse the state that these make final. */
    private Slot end() {
        BranchFinality votes = chain.votesInBlocks();
        Slot latestStart = votes.finalised()
                .slot()
                .plus(FINAL_AGE_CHECKPOINTS * spec.voting().checkpointSlots());
        Slot start = votes.slot().isAfter(latestStart) ? latestStart : votes.slot();
        Slot end = start.plus(
                Math.max(1, active().rules().idleMillis() / spec.voting().slotMillis()));
        return wakeMillis < spec.beginOf(end)
                ? spec.slotAt(wakeMillis).orLater(votes.slot().plus(1))
                : end;
    }

    /** Ends the rest on this head, because a validator waits for new votes. */
    public void interrupt() {
        interrupted = chain.headHeader().id();
    }

    boolean hasWork() {
        return interrupted.equals(chain.headHeader().id()) || hasTransactions() || hasOtherWork.getAsBoolean();
    }

    /** Once there is one, further arrivals cost no selection. */
    private boolean hasTransactions() {
        if (mempool.readyBytes() == 0) {
            hasTransactions = false;
        } else if (mempoolChanges < 0 || !hasTransactions && mempoolChanges != mempool.changes()) {
            hasTransactions = mempool.hasSelectable(
                    chain.stateNow(),
                    chain.height().next(),
                    Transaction.BYTES_MAX,
                    chain.votesInBlocks().changesLeft());
        }
        mempoolChanges = mempool.changes();
        return hasTransactions;
    }
}
