package org.kindling.peer.boundary.storage;

import java.util.List;
import org.kindling.peer.boundary.Ban;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;

/**
 * Persisted form of the address book.
 *
 * @param secret key of the bucket hash, 32 bytes; empty before the first run
 * @param peers anchors first, then the best candidates for a dial
 * @param bans of the operator; some may have expired
 */
public record SavedAddressBook(Bytes secret, List<SavedPeer> peers, List<Ban> bans) {
    public static final int SECRET_SIZE = 32;

    public SavedAddressBook {
        Check.argument(secret.isEmpty() || secret.size() == SECRET_SIZE, "a secret of %s bytes", secret.size());
        peers = List.copyOf(peers);
        bans = List.copyOf(bans);
    }

    /** A book without bans. */
    public SavedAddressBook(Bytes secret, List<SavedPeer> peers) {
        this(secret, peers, List.of());
    }

    /** The same book with these bans. */
    public SavedAddressBook with(List<Ban> others) {
        return new SavedAddressBook(secret, peers, others);
    }

    /** The book of a first run. */
    public static SavedAddressBook nothing() {
        return new SavedAddressBook(Bytes.EMPTY, List.of());
    }
}
