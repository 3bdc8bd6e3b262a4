package org.kindling.peer.boundary.step;

/** Return type of handlers that only have effects; {@code Void} would need a null. */
public enum NoResult {
    DONE
}
