package org.kindling.peer.boundary;

/** Correlates a result with the action or event that requested it; unique within one run of a peer. */
public record Token(long value) implements Comparable<Token> {
    @Override
    public int compareTo(Token other) {
        return Long.compare(value, other.value);
    }
}
