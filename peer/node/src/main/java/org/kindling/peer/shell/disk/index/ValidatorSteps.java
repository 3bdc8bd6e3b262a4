package org.kindling.peer.shell.disk.index;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.peer.core.chain.ValidatorHistory;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ValidatorStep;

/**
 * Runs a {@link ValidatorHistory} beside the index, and stores its steps.
 *
 * <p>A replay cannot go backwards. After a restart or a change of the branch it continues from its copy at a final
 * block.
 */
final class ValidatorSteps {
    private final NetworkSpec spec;
    private final IndexTables tables;
    private final ValidatorHistory.Past past;

    private ValidatorHistory atTip;

    /** Whether the block after the tip cannot be followed. */
    private boolean isStuck;

    ValidatorSteps(NetworkSpec spec, IndexTables tables, Function<Hash, Optional<Block>> blocks) {
        this.spec = spec;
        this.tables = tables;
        this.past = new ValidatorHistory.Past(
                blocks, (block, last) -> new HistoryNodes(tables).path(block.value(), last.value()));
        this.atTip = tables.validatorImage()
                .map(image -> ValidatorHistory.of(spec, image))
                .orElseGet(() -> ValidatorHistory.atGenesis(spec));
    }

    void added(Block block) {
        while (!isStuck && atTip.height().value() + 1 < block.height().value()) {
            follow(tables.blockAt(atTip.height().value() + 1).flatMap(past.blocks()));
        }
        if (!isStuck) {
            follow(Optional.of(block));
        }
    }

    private void follow(Optional<Block> block) {
        Optional<ValidatorHistory.Advance> advance = block.flatMap(next -> atTip.after(next, past));
        isStuck = advance.isEmpty();
        if (isStuck) {
            return;
        }
        atTip = advance.get().history();
        List<ValidatorStep> steps = advance.get().steps();
        for (int i = 0; i < steps.size(); i++) {
            tables.putStep(new ChainPosition(atTip.height(), i), ProofCodec.encode(steps.get(i)));
        }
    }

    void removeAbove(long height) {
        tables.removeSteps(height + 1);
        atTip = atTip.atFinal();
        if (atTip.height().value() > height) {
            atTip = ValidatorHistory.atGenesis(spec);
            save();
        }
        isStuck = false;
    }

    /** The steps from the last certificate that is no later than this slot on, oldest first. */
    List<ValidatorStep> since(Slot slot) {
        Deque<ValidatorStep> steps = new ArrayDeque<>();
        for (Iterator<byte[]> stored = tables.stepsDownwards(); stored.hasNext(); ) {
            ValidatorStep step = decoded(stored.next());
            steps.addFirst(step);
            if (step instanceof ValidatorStep.Certified && !step.slot().isAfter(slot)) {
                break;
            }
        }
        return List.copyOf(steps);
    }

    private static ValidatorStep decoded(byte[] stored) {
        try {
            return ProofCodec.decodeStep(stored);
        } catch (MalformedException e) {
            throw new IllegalStateException("a change of the validators is damaged", e);
        }
    }

    void save() {
        tables.putValidatorImage(atTip.atFinal().image());
    }
}
