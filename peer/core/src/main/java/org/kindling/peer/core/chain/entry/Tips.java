package org.kindling.peer.core.chain.entry;

import java.util.List;
import org.kindling.protocol.ledger.Address;

/**
 * The entries that tell where a ledger stands in its own hash chain, and in that of another. Those of digests have
 * their first six bytes.
 *
 * @param taken of journals, what this ledger has taken. Of payments, whose status says that, what the other has
 */
public record Tips(Address written, Address writtenDigest, Address taken, Address takenDigest) {
    public List<Address> all() {
        return List.of(written, writtenDigest, taken, takenDigest);
    }
}
