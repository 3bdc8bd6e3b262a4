package org.kindling.api.pledge;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/** The accounts of a checked child that have an owner, by the newest block of its parent; oldest first. */
public record ChildAccountsAnswer(List<ChildAccountsAnswer.Owned> accounts) {
    /**
     * @param key its first key in the child
     * @param owner the account of the parent that this key has named, perhaps without its consent
     * @param signatureHex with which it has done that; absent for its own address
     * @param balance after all deposits, and all reported payments
     * @param spent the running total of all that has left it
     * @param due when its notice ends the child, unless that serves it before
     */
    public record Owned(
            PublicKey key,
            String owner,
            Optional<String> signatureHex,
            long balance,
            long spent,
            Optional<Instant> due) {}
}
