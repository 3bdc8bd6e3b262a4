package org.kindling.peer.boundary;

import org.kindling.protocol.crypto.SignatureRule;

/** The earlier form of {@link Computation}, which describes these methods and which new programs use. */
public interface Work {
    Outcome run(SignatureRule rule);

    Object memoKey();

    default boolean isUrgent() {
        return true;
    }
}
