package org.kindling.protocol.ledger;

import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;

/**
 * The key that a member uses in a child ledger. It follows from the member's own, so it needs no backup, and its holder
 * can sign neither in the parent nor in another child.
 */
public final class ChildKey {
    private ChildKey() {}

    /** @param fingerprint that of the child */
    public static KeyPair of(KeyPair own, Hash fingerprint) {
        return KeyPair.fromSeed(Pledge.Tag.CHILD_KEY
                .of(fingerprint.toArray(), own.seed().toArray())
                .bytes());
    }
}
