package org.kindling.localnet.process;

/** A running peer did not reach a state in time. Unlike {@link StartFailed}, a later attempt may succeed. */
public final class NotReady extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotReady(String message) {
        super(message);
    }
}
