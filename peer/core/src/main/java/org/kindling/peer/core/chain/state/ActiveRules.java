package org.kindling.peer.core.chain.state;

import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Slot;

/**
 * The rules that apply after a block, as the state holds them. Under version 1 all these entries are absent.
 *
 * @param sequence how often the rules have changed
 * @param busy slot of the latest block that must be final before the network rests
 * @param woken slot of the latest block that ended a rest
 * @param locked height of the last block in which an unstaked amount is locked
 */
public record ActiveRules(RuleSet rules, long sequence, Slot busy, Slot woken, long locked) {

    /** Without slots the clock has this step. Rationale: a miner changes the time of its block, but not the state. */
    static final long CLOCK_STEP_MILLIS = 60_000;

    private static final ActiveRules FIRST = new ActiveRules(RuleSet.FIRST, 0, Slot.GENESIS, Slot.GENESIS, 0);

    public static ActiveRules of(StateView state) {
        long version = state.number(EntryKind.VERSION.at());
        if (version == 0) {
            return FIRST;
        }
        return new ActiveRules(
                new RuleSet(
                        Math.toIntExact(version),
                        state.number(EntryKind.IDLE.at()),
                        state.number(EntryKind.QUOTA.at())),
                state.number(EntryKind.RULE_CHANGES.at()),
                Slot.of(state.number(EntryKind.BUSY.at())),
                Slot.of(state.number(EntryKind.WOKEN.at())),
                state.number(EntryKind.LOCKED.at()));
    }

    /** The state with the rules that a network has from the start. */
    public static StateTrie atGenesis(NetworkSpec spec, StateTrie state) {
        StateChanges changes =
                new StateChanges(new ActiveRules(spec.firstRules(), 0, Slot.GENESIS, Slot.GENESIS, 0).storedIn(state));
        BlockEnd.noteSupply(spec, changes, spec.genesisSupply());
        return changes.applied();
    }

    /** What the clock of the state shows in a block with this time. */
    public static long clockAt(NetworkSpec spec, long timeMillis) {
        return spec.voting().isOn()
                ? spec.beginOf(spec.slotAt(timeMillis))
                : timeMillis / CLOCK_STEP_MILLIS * CLOCK_STEP_MILLIS;
    }

    /** When the clock of a network without validators next shows another time. */
    public static long nextStep(NetworkSpec spec, long timeMillis) {
        return clockAt(spec, timeMillis) + CLOCK_STEP_MILLIS;
    }

    /** The state as the transactions of a block at this time find it. */
    public StateTrie opened(NetworkSpec spec, StateTrie state, long timeMillis) {
        if (!Feature.CLOCK.isIn(rules)) {
            return state;
        }
        StateChanges changes = new StateChanges(state);
        Pauses.setClock(changes, clockAt(spec, timeMillis));
        return changes.applied();
    }

    /** These rules after a decision. */
    public ActiveRules after(RuleChange change) {
        return new ActiveRules(change.content().rules(), sequence + 1, busy, woken, locked);
    }

    /** These rules in a block with this version, in a network whose miners decide. */
    public ActiveRules mined(int version) {
        return version > rules.version()
                ? new ActiveRules(new RuleSet(version, 0), sequence + 1, busy, woken, locked)
                : this;
    }

    /** Whether everything in the state with these rules and this finality is final, so that the network rests. */
    public boolean isAllFinal(BranchFinality votes) {
        return isAllFinal(votes.finalised().slot());
    }

    /** The same, given the slot of the last final checkpoint. */
    public boolean isAllFinal(Slot last) {
        return rules.rests() && last.isAfter(Slot.GENESIS) && !busy.isAfter(last);
    }

    /** The state with these rules. */
    public StateTrie storedIn(StateTrie state) {
        if (!Feature.STORED_RULES.isIn(rules)) {
            return state;
        }
        StateChanges changes = new StateChanges(state);
        changes.setNumber(EntryKind.VERSION.at(), rules.version());
        changes.setNumber(EntryKind.IDLE.at(), rules.idleMillis());
        changes.setNumber(EntryKind.QUOTA.at(), rules.quotaBytes());
        changes.setNumber(EntryKind.RULE_CHANGES.at(), sequence);
        changes.setNumber(EntryKind.BUSY.at(), busy.value());
        changes.setNumber(EntryKind.WOKEN.at(), woken.value());
        changes.setNumber(EntryKind.LOCKED.at(), locked);
        return changes.applied();
    }
}
