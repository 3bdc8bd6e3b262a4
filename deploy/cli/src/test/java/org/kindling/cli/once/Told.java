package org.kindling.cli.once;

/**
 * What the caller of an order has learnt; a line in the log of its {@link Program}.
 *
 * @param order its index in the program
 * @param transaction the id that the caller was given, or empty
 * @param signed that transaction in Base64, or empty
 */
record Told(int order, State state, String transaction, String signed, String detail) {
    enum State {
        /** Stays the last state if the program is killed. */
        CALLED,
        UNKNOWN,
        /** A failure that states no outcome. */
        UNSTATED,
        ACKNOWLEDGED,
        MADE,
        NOT_MADE;

        boolean isOpen() {
            return this == UNKNOWN || this == UNSTATED;
        }

        boolean isDecided() {
            return this == MADE || this == NOT_MADE;
        }
    }

    static Told of(int order, State state, String transaction) {
        return new Told(order, state, transaction, "", "");
    }

    @Override
    public String toString() {
        return (state + " " + transaction + " " + detail).strip();
    }
}
