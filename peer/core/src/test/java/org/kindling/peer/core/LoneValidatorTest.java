package org.kindling.peer.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.StakeChainFixture.SLOT_MILLIS;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;

/** A network with a single validator, on a machine that is slow at first. */
final class LoneValidatorTest {
    private static final KeyPair KEY = BlockFixture.key("founder");

    private record Written(long atMillis, Token token) {}

    private final NetworkSpec spec = StakeChainFixture.spec(Voting.Stall.WAIT, List.of(KEY));
    private final Deque<Written> disk = new ArrayDeque<>();
    private long now = spec.genesisTimeMillis() + 10 * SLOT_MILLIS;
    private final Peer peer = new Peer(setup(), StoredState.nothing(), Instant.ofEpochMilli(now));
    private long wakeAt = now;
    private long blockMillis;

    private PeerSetup setup() {
        return PeerSetup.of(spec, BlockFixture.key("node"), new SplittableRandom(1))
                .with(to -> {
                    to.trackerService = TrackerService.OFF;
                    to.isMining = true;
                    to.validator = KEY;
                    to.rewardTo = BlockFixture.address(KEY);
                });
    }

    /**
     * Regression: the vote was for genesis while its child of an earlier slot was being written, which blocked all
     * later votes.
     */
    @Test
    void aBlockAfterTheVoteForItsSlotDoesNotStopFinality() {
        blockMillis = 3 * SLOT_MILLIS;
        run(6 * SLOT_MILLIS);
        blockMillis = 1;
        run(6 * SLOT_MILLIS);

        long head = peer.view().head().height().value();
        assertThat(head).isGreaterThanOrEqualTo(4);
        assertThat(peer.view().finality().lastHeight().value()).isGreaterThanOrEqualTo(head - 2);
    }

    @Test
    void withoutNewBlocksNoOldDelaysAreReported() {
        run(10 * SLOT_MILLIS);
        step(new Event.Instructed(new Instruction.StopMining()));

        run(40 * SLOT_MILLIS);

        assertThat(peer.view().punctuality().blocks()).isZero();
    }

    @Test
    void aSlowDiskShowsAsLateBlocksAndMissedTurns() {
        run(10 * SLOT_MILLIS);
        PeerView.Punctuality before = peer.view().punctuality();
        blockMillis = 3 * SLOT_MILLIS;
        run(30 * SLOT_MILLIS);
        PeerView.Punctuality after = peer.view().punctuality();

        assertThat(before.blocks()).isGreaterThanOrEqualTo(8);
        assertThat(before.ownTurns()).isEqualTo(before.blocks());
        assertThat(before.delayMillis()).isLessThan(SLOT_MILLIS / 16);
        assertThat(before.ownTurnsMissed()).isZero();
        assertThat(after.delayMillis()).isGreaterThanOrEqualTo(3 * SLOT_MILLIS);
        assertThat(after.ownTurnsMissed()).isGreaterThan(after.ownTurns() / 2);
    }

    private void run(long millis) {
        long end = now + millis;
        while (now < end) {
            boolean isWritten = !disk.isEmpty() && disk.getFirst().atMillis() <= wakeAt;
            now = Math.max(now, isWritten ? disk.getFirst().atMillis() : wakeAt);
            step(isWritten ? new Event.Persisted(disk.removeFirst().token()) : new Event.TimerFired());
        }
    }

    private void step(Event event) {
        Step step = peer.step(Instant.ofEpochMilli(now), event);
        wakeAt = step.wakeAt().toEpochMilli();
        for (Action action : step.actions()) {
            if (action instanceof Action.Persist persist) {
                boolean isBlock = persist.entries().stream().anyMatch(StoredEntry.CheckedBlock.class::isInstance);
                disk.addLast(new Written(now + (isBlock ? blockMillis : 0), persist.token()));
            } else if (action instanceof Action.Compute compute) {
                step(new Event.Computed(compute.token(), compute.computation().run(SignatureRule.best())));
            }
        }
    }
}
