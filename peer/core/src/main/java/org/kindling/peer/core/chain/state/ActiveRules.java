package org.kindling.peer.core.chain.state;

import java.util.function.Function;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * The rules that apply after a block, as the state holds them: in the nonces of addresses without a key, like {@link
 * Members}. Under version 1 all these entries are absent.
 *
 * @param sequence how often the rules have changed
 * @param busy slot of the latest block that must be final before the network rests
 * @param woken slot of the latest block that ended a rest
 * @param locked height of the last block in which an unstaked amount is locked
 */
public record ActiveRules(RuleSet rules, long sequence, Slot busy, Slot woken, long locked) {
    private static final Address VERSION = EntryKind.VERSION.at();
    private static final Address IDLE = EntryKind.IDLE.at();
    private static final Address SEQUENCE = EntryKind.RULE_CHANGES.at();
    private static final Address BUSY = EntryKind.BUSY.at();
    private static final Address WOKEN = EntryKind.WOKEN.at();
    private static final Address LOCKED = EntryKind.LOCKED.at();
    private static final Address CLOCK = EntryKind.CLOCK.at();
    private static final Address QUOTA = EntryKind.QUOTA.at();

    /** Without slots the clock has this step. Rationale: a miner changes the time of its block, but not the state. */
    private static final long CLOCK_STEP_MILLIS = 60_000;

    private static final ActiveRules FIRST = new ActiveRules(RuleSet.FIRST, 0, Slot.GENESIS, Slot.GENESIS, 0);

    public static ActiveRules of(StateTrie state) {
        long version = state.account(VERSION).nonce();
        if (version == 0) {
            return FIRST;
        }
        return new ActiveRules(
                new RuleSet(
                        Math.toIntExact(version),
                        state.account(IDLE).nonce(),
                        state.account(QUOTA).nonce()),
                state.account(SEQUENCE).nonce(),
                Slot.of(state.account(BUSY).nonce()),
                Slot.of(state.account(WOKEN).nonce()),
                state.account(LOCKED).nonce());
    }

    /** The state with the rules that a network has from the start. */
    public static StateTrie atGenesis(NetworkSpec spec, StateTrie state) {
        return new ActiveRules(spec.firstRules(), 0, Slot.GENESIS, Slot.GENESIS, 0).storedIn(state);
    }

    /** Whether the state has version 2 of the rules, or a later one. */
    public static boolean isSecondOrLater(Function<Address, Account> accounts) {
        return accounts.apply(VERSION).nonce() >= RuleSet.SECOND_VERSION;
    }

    static long quotaBytes(Function<Address, Account> accounts) {
        return accounts.apply(QUOTA).nonce();
    }

    /** Whether a block at this height, whose transactions find these accounts, is too late for this expiry. */
    public static boolean isPast(Height expiry, Height height, Function<Address, Account> accounts) {
        return height.isAbove(expiry)
                || expiry.value() >= TransactionBody.TIME_MIN && clockMillis(accounts) > expiry.value();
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

    /** The time against which things expire and fall due, Unix milliseconds; 0 under version 1. */
    public static long clockMillis(Function<Address, Account> accounts) {
        return accounts.apply(CLOCK).nonce();
    }

    /** The state as the transactions of a block at this time find it. */
    public StateTrie opened(NetworkSpec spec, StateTrie state, long timeMillis) {
        return rules.isSecondOrLater()
                ? state.with(CLOCK, new Account(state.account(CLOCK).balance(), clockAt(spec, timeMillis)))
                : state;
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
    public boolean isSettled(BranchFinality votes) {
        Slot last = votes.finalised().slot();
        return rules.rests() && last.isAfter(Slot.GENESIS) && !busy.isAfter(last);
    }

    /** The state with these rules. */
    public StateTrie storedIn(StateTrie state) {
        if (!rules.isSecondOrLater()) {
            return state;
        }
        StateChanges changes = new StateChanges(state);
        changes.setNonce(VERSION, rules.version());
        changes.setNonce(IDLE, rules.idleMillis());
        changes.setNonce(QUOTA, rules.quotaBytes());
        changes.setNonce(SEQUENCE, sequence);
        changes.setNonce(BUSY, busy.value());
        changes.setNonce(WOKEN, woken.value());
        changes.setNonce(LOCKED, locked);
        return changes.applied();
    }
}
