package org.kindling.api.wallet;

import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/**
 * @param token for {@code Authorization: Bearer}, at this peer only
 * @param account the first key of the member for which the signer signs, if it has named itself and is no member
 */
public record SessionAnswer(String token, Optional<PublicKey> account) {
    public SessionAnswer(String token) {
        this(token, Optional.empty());
    }
}
