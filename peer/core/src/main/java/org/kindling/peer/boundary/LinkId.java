package org.kindling.peer.boundary;

import org.jspecify.annotations.Nullable;

/**
 * Identifies one link of one peer from dial or accept on. The peer numbers outbound links, the runtime inbound ones;
 * numbers are never reused.
 */
public record LinkId(Direction direction, long number) implements Comparable<LinkId> {
    @Override
    public int compareTo(LinkId other) {
        int byDirection = direction.compareTo(other.direction);
        return byDirection != 0 ? byDirection : Long.compare(number, other.number);
    }

    @Override
    public String toString() {
        return (direction == Direction.INBOUND ? "in-" : "out-") + number;
    }

    /** Rationale: the generated method is slow without the optimising compiler. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LinkId that && number == that.number && direction == that.direction;
    }

    @Override
    public int hashCode() {
        return 2 * Long.hashCode(number) + (direction == Direction.INBOUND ? 1 : 0);
    }
}
