package org.kindling.peer.core.chain.state;

import java.util.OptionalLong;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Transaction;

/** The bytes that each member may write in a day (UTC) without a fee. All keys without a role share one quota. */
public final class Quota {
    /** What a mempool lets no post take, so that a busy program leaves its member about 40 payments. */
    public static final long RESERVED_BYTES = 8 << 10;

    private static final long KIB = 1_024;

    private Quota() {}

    /** The bytes of this transaction that count: none if it pays a unit per started KiB, or administers the network. */
    public static long charge(StateView state, Transaction transaction) {
        boolean isPaid = transaction.body().fee().units() >= (transaction.sizeBytes() + KIB - 1) / KIB;
        boolean administers =
                PayloadRules.isAdministration(state, transaction) && PayloadKind.of(transaction) != PayloadKind.COSIGN;
        return isPaid || administers ? 0 : transaction.sizeBytes();
    }

    /** What this key may still write today; empty if the network has no quota. */
    public static OptionalLong left(StateView state, PublicKey sender) {
        long quota = state.quotaBytes();
        return quota == 0 ? OptionalLong.empty() : OptionalLong.of(Math.max(0, quota - state.usedBytes(sender)));
    }

    private static boolean counts(StateView state, Transaction transaction) {
        return state.quotaBytes() > 0 && charge(state, transaction) > 0;
    }

    static boolean isExceededBy(StateView state, Transaction transaction) {
        return counts(state, transaction)
                && transaction.sizeBytes()
                        > left(state, transaction.body().sender()).orElseThrow();
    }

    static void apply(StateEditor state, Transaction transaction) {
        if (counts(state, transaction)) {
            state.addUsedBytes(transaction.body().sender(), transaction.sizeBytes());
        }
    }
}
