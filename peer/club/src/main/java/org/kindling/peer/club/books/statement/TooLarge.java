package org.kindling.peer.club.books.statement;

/** A statement or its proof would exceed a limit; the message says what to do instead. */
public final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1;

    public TooLarge(String message) {
        super(message);
    }
}
