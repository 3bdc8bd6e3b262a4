package org.kindling.protocol;

/**
 * Thrown when an internal invariant does not hold: a bug in this program. The current operation must stop.
 *
 * <p>Never thrown because of remote input or failures of the environment.
 */
public class InvariantBroken extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Describes the invariant that does not hold. */
    public InvariantBroken(String message) {
        super(message);
    }
}
