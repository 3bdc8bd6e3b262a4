package org.kindling.api.wallet;

import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/**
 * A wallet proves its key.
 *
 * @param peer the URL at which it reached the peer
 * @param account the first key of its account
 * @param signature of {@code signer}, in hex
 * @param credential its use of an invitation, in Base64, until it is a member
 */
public record SessionRequest(
        String peer,
        String challenge,
        PublicKey account,
        PublicKey signer,
        String signature,
        Optional<String> credential) {}
