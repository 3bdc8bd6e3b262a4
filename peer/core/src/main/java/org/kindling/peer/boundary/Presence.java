package org.kindling.peer.boundary;

import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;

/**
 * What one peer knows about the machine behind a key: the node key of a member, or the key of a validator.
 *
 * @param isValidator whether the ledger counts the turns or votes of this key, or will after its pending changes. True
 *     for some slots after a removal, and for the last validator until there is another
 * @param carrier node key of the peer that runs with this key as {@code --validator}; empty if the key is a node key
 *     itself, or if that is not known
 * @param carries the other key with which the peer of this node key runs, validator or not
 * @param contact how the peer with this key, or its carrier, is connected to this one
 * @param isVoting whether a vote of this key for one of the latest checkpoints is known
 * @param lastSeenMillis latest link, vote or peer record, Unix time; 0 if none is known
 * @param endpoint where that peer may be dialled
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Presence(
        PublicKey key,
        boolean isValidator,
        Optional<PublicKey> carrier,
        Optional<PublicKey> carries,
        Contact contact,
        boolean isVoting,
        long lastSeenMillis,
        Optional<Endpoint> endpoint) {

    /** The asking peer counts as linked to itself. */
    public enum Contact {
        NOT_LINKED,
        /** Linked, but it lacks blocks, or its clock or disk would keep it from voting. */
        SYNCING,
        /** Linked, with all blocks. */
        SYNCED
    }
}
