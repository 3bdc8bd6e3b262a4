package org.kindling.peer.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.StakeChainFixture.SLOT_MILLIS;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/**
 * All validators stop at once; with a single validator no other peer keeps any state.
 *
 * <p>Its disk is so slow that each vote misses the next block, so it always votes from a checkpoint that no block
 * justifies yet.
 */
final class PowerCutTest {
    private static final int TENTHS_TO_WRITE = 4;
    private static final NetworkSpec SPEC =
            StakeChainFixture.spec(Voting.Stall.WAIT, List.of(BlockFixture.key("node")));

    private final Deque<List<Action.Persist>> writing = new ArrayDeque<>();
    private PeerFixture validator = PeerFixture.inNewNetwork(SPEC).started();

    @ParameterizedTest
    @ValueSource(longs = {0, 10, 1_000})
    void finalityContinuesAfterAllValidatorsRestart(long outageSlots) {
        for (int tenth = 0; tenth < 10; tenth++) {
            validator = PeerFixture.inNewNetwork(SPEC).started();
            run(60 + tenth);
            Slot before = last(validator);

            validator = validator.restarted(outageSlots * SLOT_MILLIS);
            run(80);

            Slot expected = before.plus(outageSlots + 4);
            assertThat(last(validator)).as("killed at tenth %s", tenth).isGreaterThan(expected);
            assertThat(last(fromBlocksAlone()))
                    .as("in blocks, killed at tenth %s", tenth)
                    .isGreaterThan(expected);
        }
    }

    private static Slot last(PeerFixture peer) {
        return peer.peer.view().finality().last().slot();
    }

    private PeerFixture fromBlocksAlone() {
        validator.written.removeIf(entry -> !(entry instanceof StoredEntry.CheckedBlock));
        return validator.restarted(0).started();
    }

    private void run(int tenths) {
        writing.clear();
        validator.step(new Event.Instructed(new Instruction.StartMining()));
        for (int tenth = 0; tenth < tenths; tenth++) {
            validator.pass(SLOT_MILLIS / 10);
            validator.computeAll();
            writing.addLast(open());
            if (writing.size() > TENTHS_TO_WRITE) {
                validator.persist(writing.removeFirst()::contains);
                validator.computeAll();
            }
        }
    }

    private List<Action.Persist> open() {
        return validator.actions.stream()
                .filter(Action.Persist.class::isInstance)
                .map(Action.Persist.class::cast)
                .toList();
    }
}
