package org.kindling.peer.shell.pledge;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;

/** What all parts of a {@link PostOffice} use. They are confined to this context. */
record Surroundings(Context context, OwnLedger ledger, LongSupplier clockMillis) {
    long now() {
        return clockMillis.getAsLong();
    }

    /** Runs on a worker thread. */
    <T> Future<T> work(Callable<T> task) {
        return context.executeBlocking(task, /* ordered= */ false);
    }
}
