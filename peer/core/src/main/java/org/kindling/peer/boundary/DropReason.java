package org.kindling.peer.boundary;

import java.util.Optional;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;

/**
 * Why a transaction submitted here was dropped.
 *
 * @param fault the rule that it violates in a final block, or that a replacement makes it violate
 * @param nonce of the transaction
 * @param expiry of the transaction
 * @param contested its sender, if a waiting rival has its nonce; a block can then still include either
 */
public record DropReason(Fault fault, long nonce, Height expiry, Optional<Address> contested) {
    public DropReason(Fault fault, long nonce, Height expiry) {
        this(fault, nonce, expiry, Optional.empty());
    }

    /** The same for people. */
    public String text() {
        return switch (fault) {
            case NONCE_USED -> "nonce " + nonce + " of its sender was used by another transaction";
            case TRANSACTION_EXPIRED -> "it expired at " + Expiry.of(expiry.value());
            case CONFLICTING_TRANSACTION ->
                "it was replaced by one with a higher fee or an earlier expiry that also has nonce " + nonce;
            case TRANSACTION_FAILED -> "it was void at its turn, and the ledger has recorded its failure";
            case BALANCE_TOO_LOW -> "the balance of its sender is too low";
            case MEMBER_CHANGED_SINCE -> "the decisions about its member in the ledger are not those that it follows";
            default -> "it is void: " + fault.text();
        };
    }
}
