package org.kindling.tracker.directory.swarm;

import org.kindling.protocol.identity.IpAddress;

/** The scope in which an address can be dialled. Hosts in a scope reach all addresses of wider scopes. */
public enum Zone {
    /** Reachable from everywhere. */
    PUBLIC(0),
    /** Reachable from private, shared and link-local ranges, which count as one network. */
    PRIVATE(1),
    /** Reachable from this machine only. */
    LOOPBACK(2);

    private final int depth;

    Zone(int depth) {
        this.depth = depth;
    }

    public static Zone of(IpAddress address) {
        if (address.isPublic()) {
            return PUBLIC;
        }
        return address.isLoopback() ? LOOPBACK : PRIVATE;
    }

    /** The scope as a number of two bits. */
    public int depth() {
        return depth;
    }

    public static Zone atDepth(int depth) {
        return switch (depth) {
            case 0 -> PUBLIC;
            case 1 -> PRIVATE;
            default -> LOOPBACK;
        };
    }

    /**
     * Whether a host in this scope can dial addresses of the other. Rationale: a private address means a different
     * machine in another private network.
     */
    public boolean reaches(Zone other) {
        return other.depth <= depth;
    }
}
