package org.kindling.client.internal;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.kindling.protocol.ledger.Transaction;

/**
 * The new transactions that were handed to a caller with an unknown outcome, for as long as it holds them.
 *
 * <p>Rationale: released manuals tell programs to pass such a one to {@code submit}, which otherwise may replace a
 * later payment, and reports a refusal as if no earlier request could arrive.
 */
public final class Doubts {
    private static final Set<Transaction> ALL =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private Doubts() {}

    public static void note(InFlight sent) {
        if (sent.isInDoubt()) {
            ALL.add(sent.transaction());
        }
    }

    public static boolean include(Transaction transaction) {
        return ALL.contains(transaction);
    }
}
