package org.kindling.cli.once;

/**
 * One thing that a program is to do once.
 *
 * @param reference finds its effects in the ledger; equal payments of several programs share it
 * @param id the payment id; empty for none
 */
record Order(Act act, String reference, long amount, String id) {
    enum Act {
        TRANSFER,
        BOOKING,
        CHANGE_KEYS,
        DEPOSIT,
        SPLIT,
        STANDING_ORDER
    }

    boolean hasId() {
        return !id.isEmpty();
    }
}
