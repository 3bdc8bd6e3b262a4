package org.kindling.peer.core;

import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.ledger.Address;

/**
 * How a validator misbehaves in a demonstration. Its blocks stay valid, and it relays everything.
 *
 * <p>Rationale: this is no option and no instruction, so that no operator and no request can turn it on.
 *
 * @param omitted the account whose transactions it leaves out of its own blocks
 */
public record Censorship(Optional<Address> omitted, boolean withholdsVotes) {
    /** Holds until the next call or start. Call this between two steps of the {@link Peer} that has this view. */
    public void applyTo(PeerView view) {
        ((CurrentPeerView) view).censor(this);
    }
}
