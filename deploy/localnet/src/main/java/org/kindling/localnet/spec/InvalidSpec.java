package org.kindling.localnet.spec;

/** The parameters of a new network violate the rules of a network spec. */
public final class InvalidSpec extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidSpec(RuntimeException reason) {
        super("invalid network parameters: " + reason.getMessage(), reason);
    }
}
