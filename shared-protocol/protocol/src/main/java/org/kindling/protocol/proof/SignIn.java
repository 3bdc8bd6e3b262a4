package org.kindling.protocol.proof;

import java.nio.charset.StandardCharsets;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.WalletUrl;

/**
 * What a wallet signs to read a private network.
 *
 * @param peer the URL at which the wallet reached the peer. Rationale: another server cannot pass the signature on
 * @param account the first key of the account for which it signs
 */
public record SignIn(Hash fingerprint, WalletUrl peer, String challenge, PublicKey account) {
    public Hash digest() {
        return Hash.tagged(
                Domain.SIGN_IN,
                fingerprint.toArray(),
                account.toArray(),
                (peer + " " + challenge).getBytes(StandardCharsets.UTF_8));
    }
}
