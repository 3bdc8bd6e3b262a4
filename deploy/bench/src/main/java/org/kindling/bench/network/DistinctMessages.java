package org.kindling.bench.network;

import java.util.function.Consumer;

/** Passes on a message unless it repeats the one before. */
final class DistinctMessages implements Consumer<String> {
    private final Consumer<String> next;
    private String last = "";

    DistinctMessages(Consumer<String> next) {
        this.next = next;
    }

    @Override
    public synchronized void accept(String message) {
        if (!message.equals(last)) {
            last = message;
            next.accept(message);
        }
    }
}
