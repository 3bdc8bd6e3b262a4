package org.kindling.localnet;

import java.util.function.Consumer;

/** Passes on a message unless it repeats the one before. */
public final class DistinctMessages implements Consumer<String> {
    private final Consumer<String> next;
    private String last = "";

    public DistinctMessages(Consumer<String> next) {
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
