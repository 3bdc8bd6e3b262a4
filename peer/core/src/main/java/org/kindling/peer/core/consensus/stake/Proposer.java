package org.kindling.peer.core.consensus.stake;

import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.consensus.Producer;
import org.kindling.peer.core.consensus.Templates;
import org.kindling.peer.core.consensus.Templates.Template;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Slot;

/**
 * Makes a block when this validator has the turn, or stands in for validators of lower rank that made none.
 *
 * <p>It makes at most one block per slot. A validator without a stake never has a turn.
 */
public final class Proposer implements Producer {
    private final NetworkSpec spec;
    private final Templates templates;
    private final Supplier<BranchFinality> headFinality;
    private final IntToLongFunction fallbackWaitMillis;
    private final Supplier<Slot> firstSlot;
    private final KeyPair validator;
    private final Address rewardTo;
    private boolean isRunning;
    private boolean isPaused;
    /** The latest slot that is done: this proposer has made its block, or was started in it. */
    private Slot lastSlot;
    /** Rank of this validator in {@link #slot} on top of {@link #head}; negative if it has none. */
    private int rank = -1;

    private Slot slot;
    private Hash head = Hash.ZERO;

    /**
     * @param headFinality finality as of the head
     * @param fallbackWaitMillis how long the fallback proposer of a rank waits after the beginning of its turn
     * @param firstSlot the first slot in which the network needs a block
     * @param nowMillis time of the start; the slot of that time is skipped. Rationale: this validator may have made its
     *     block before the restart
     */
    public Proposer(
            NetworkSpec spec,
            Templates templates,
            Supplier<BranchFinality> headFinality,
            IntToLongFunction fallbackWaitMillis,
            Supplier<Slot> firstSlot,
            KeyPair validator,
            Address rewardTo,
            long nowMillis) {
        this.spec = spec;
        this.templates = templates;
        this.headFinality = headFinality;
        this.fallbackWaitMillis = fallbackWaitMillis;
        this.firstSlot = firstSlot;
        this.validator = validator;
        this.rewardTo = rewardTo;
        this.lastSlot = spec.slotAt(nowMillis);
        this.slot = lastSlot;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public void start() {
        isRunning = true;
    }

    @Override
    public void stop() {
        isRunning = false;
    }

    @Override
    public void pause() {
        isPaused = true;
    }

    @Override
    public void resume() {
        isPaused = false;
    }

    @Override
    public long nextDeadline() {
        if (!isRunning || isPaused) {
            return Long.MAX_VALUE;
        }
        long nextSlot = spec.beginOf(slot.plus(1));
        if (rank < 0) {
            return nextSlot;
        }
        long begin = new ProposerSlot(slot, rank).beginMillis(spec);
        return rank == 0 ? begin : Math.min(nextSlot, begin + fallbackWaitMillis.applyAsLong(rank));
    }

    @Override
    public Optional<Block> wake(long nowMillis, Outbox outbox) {
        if (!isRunning || isPaused) {
            return Optional.empty();
        }
        updateRank(nowMillis);
        if (rank < 0 || nowMillis < nextDeadline()) {
            return Optional.empty();
        }
        Block block = block(new ProposerSlot(slot, rank));
        lastSlot = slot;
        updateRank(nowMillis);
        return Optional.of(block);
    }

    /**
     * Finds the rank of this validator in the next free slot. Draws the order again only if the slot or the head has
     * changed.
     */
    private void updateRank(long nowMillis) {
        BranchFinality state = headFinality.get();
        Slot free = state.slot()
                .plus(1)
                .orLater(lastSlot.plus(1))
                .orLater(spec.slotAt(nowMillis))
                .orLater(firstSlot.get());
        if (!free.equals(slot) || !head.equals(templates.head())) {
            slot = free;
            head = templates.head();
            rank = ProposerOrder.draw(state.proposers(), state.finalised().block(), slot, ProposerSlot.RANKS)
                    .indexOf(validator.publicKey());
        }
    }

    private Block block(ProposerSlot proposerSlot) {
        Template template = templates.next(rewardTo, proposerSlot.beginMillis(spec));
        BlockHeader.Fields fields = template.fields();
        Seal seal = new Seal.Signed(validator.publicKey(), validator.sign(BlockHeader.proposal(fields)));
        return new Block(new BlockHeader(fields.with(seal)), template.transactions(), template.votes());
    }
}
