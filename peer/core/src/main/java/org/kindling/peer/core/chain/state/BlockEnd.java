package org.kindling.peer.core.chain.state;

import java.util.Optional;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.trie.Masks;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Slot;

/** The entries that version 3 of the rules sets after the transactions and votes of each block. */
public final class BlockEnd {
    /** So many checkpoints, or block intervals with proof of work, may pass without a block before a pause begins. */
    private static final int LATE_CHECKPOINTS = 4;

    private static final int LATE_INTERVALS = 10;

    /** No rest counts in the last checkpoints of a period, so that an objection that waits at a peer can arrive. */
    private static final int AWAKE_CHECKPOINTS = 120;

    private BlockEnd() {}

    /** The state after a block, with the supply and with the time by which the next block is expected. */
    static LedgerState closed(NetworkSpec spec, ActiveRules active, LedgerState after) {
        if (!Feature.PAUSES.isIn(active.rules())) {
            return after;
        }
        StateChanges changes = new StateChanges(after.accounts());
        noteSupply(spec, changes, after.supply());
        Masks.blind(changes, spec.membership().secret());
        Pauses.dropReached(changes);
        Pauses.expectBlockBy(changes, pauseBegin(spec, active, changes, after.votes()));
        return new LedgerState(changes.applied().maskedFor(spec), after.supply(), after.votes());
    }

    static void noteSupply(NetworkSpec spec, StateEditor state, Amount supply) {
        if (spec.membership().isOn() && state.has(Feature.BOOKS)) {
            state.setNumber(EntryKind.SUPPLY.at(), supply.units());
        }
    }

    private static long pauseBegin(NetworkSpec spec, ActiveRules active, StateView state, BranchFinality votes) {
        long clock = state.clockMillis();
        long late = ConsensusKind.of(spec) == ConsensusKind.STAKE
                ? LATE_CHECKPOINTS * checkpointMillis(spec)
                : LATE_INTERVALS * spec.blockIntervalMillis() + ActiveRules.CLOCK_STEP_MILLIS;
        if (!spec.voting().isOn()) {
            return clock + late;
        }
        if (active.isAllFinal(votes)) {
            return Math.max(clock, Math.min(clock + active.rules().idleMillis(), wakeMillis(spec, state))) + late;
        }
        return stalledSlots(active, votes, votes.slot()) > VotingRules.of(spec).stallSlots() ? clock : clock + late;
    }

    /** From when on a network should not rest, because a period is about to end; the largest number if none runs. */
    public static long wakeMillis(NetworkSpec spec, StateView state) {
        return Pauses.nextDeadline(state).stream()
                .map(deadline -> deadline - AWAKE_CHECKPOINTS * checkpointMillis(spec))
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private static long checkpointMillis(NetworkSpec spec) {
        return spec.voting().checkpointSlots() * spec.voting().slotMillis();
    }

    /** For how many slots nothing has become final in this slot; a rest does not count. */
    static long stalledSlots(ActiveRules active, BranchFinality votes, Slot slot) {
        return slot.value() - votes.finalised().slot().orLater(active.woken()).value();
    }

    /** A new length of a stall applies once it is final. Rationale: it cannot be shortened during one. */
    static void followStall(StateView before, StateEditor after, BranchFinality votes) {
        if (!after.has(Feature.SETTINGS)) {
            return;
        }
        long chosen = after.setting(Setting.STALL, Optional.empty()).orElse(0);
        if (chosen != before.setting(Setting.STALL, Optional.empty()).orElse(0)) {
            after.setNumber(EntryKind.STALL_CHANGED.at(), votes.slot().value());
        } else if (chosen != after.stallMillis()
                && after.number(EntryKind.STALL_CHANGED.at())
                        <= votes.finalised().slot().value()) {
            after.setNumber(EntryKind.STALL_IN_FORCE.at(), chosen);
        }
    }
}
