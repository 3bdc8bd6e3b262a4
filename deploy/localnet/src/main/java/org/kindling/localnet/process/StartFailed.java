package org.kindling.localnet.process;

/** A peer, a tracker or another service failed to start or to stop; the message says which and why. */
public final class StartFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StartFailed(String message) {
        super(message);
    }

    public StartFailed(String message, Throwable cause) {
        super(message, cause);
    }
}
