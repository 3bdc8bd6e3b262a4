package org.kindling.peer.core.chain.entry;

import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;

/**
 * What a key has used of its quota on the day (UTC) of the state's clock.
 *
 * <p>All keys without a role share one entry. Rationale: in a private network they may write too, and cost nothing.
 */
record Usage(Address entry, long day, long bytes) {
    private static final long DAY_MILLIS = 86_400_000;

    static Usage of(StateView state, PublicKey sender) {
        Address entry =
                state.member(sender).role().isPresent() ? EntryKind.USAGE.at(sender) : EntryKind.SHARED_USAGE.at();
        long today = state.clockMillis() / DAY_MILLIS;
        long stored = state.number(entry);
        return new Usage(entry, today, stored >>> Integer.SIZE == today ? (int) stored : 0);
    }

    void add(long more, StateEditor state) {
        state.setNumber(entry, day << Integer.SIZE | bytes + more);
    }
}
