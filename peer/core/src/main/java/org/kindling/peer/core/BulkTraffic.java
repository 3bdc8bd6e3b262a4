package org.kindling.peer.core;

import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.validation.CheckTransactions.TransactionsChecked;
import org.kindling.protocol.message.Message;

/** Tells the events that come by the thousand, payments and pieces of files, and whether they do so now. */
final class BulkTraffic {
    /** With fewer in a second, all timers after every event cost a few percent of a core at most. */
    static final int HEAVY_PER_SECOND = 1_000;

    private static final long SECOND_MILLIS = 1_000;

    private final PendingOperations operations;
    private long second;
    private long count;
    private long countBefore;

    BulkTraffic(PendingOperations operations) {
        this.operations = operations;
    }

    /** Counts an event that is not handled yet, and returns whether it is part of heavy traffic. */
    boolean isHeavyWith(Event event, long nowMillis) {
        if (nowMillis / SECOND_MILLIS != second) {
            countBefore = nowMillis / SECOND_MILLIS == second + 1 ? count : 0;
            count = 0;
            second = nowMillis / SECOND_MILLIS;
        }
        int items = items(event);
        count += items;
        return items > 0 && Math.max(count, countBefore) >= HEAVY_PER_SECOND;
    }

    /** 0 for every kind that is not named here, so that all timers run after it. */
    private int items(Event event) {
        Message message = event instanceof Event.MessageReceived received ? received.message() : null;
        if (message instanceof Message.Transactions list) {
            return list.transactions().size();
        }
        boolean isBulk = event instanceof Event.Submitted
                || message instanceof Message.ShortGossip
                || message instanceof Message.Ping
                || message instanceof Message.Pong
                || isOfFiles(event)
                || event instanceof Event.Computed computed && computed.result() instanceof TransactionsChecked
                || event instanceof Event.Persisted persisted && operations.logsSubmissions(persisted.token());
        return isBulk ? 1 : 0;
    }

    static boolean isOfFiles(Event event) {
        return event instanceof Event.FileNews
                || event instanceof Event.MessageReceived received && received.message() instanceof Message.Files;
    }
}
