package org.kindling.api.chain;

import java.time.Instant;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * The header of a block.
 *
 * @param producer the address that receives the reward
 * @param bits under proof of work: the target in compact form, in hex
 * @param nonce under proof of work: in decimal
 * @param validator under proof of stake: the key that has signed it
 */
public record HeaderSummary(
        long height,
        Hash id,
        Hash parent,
        Instant time,
        int transactionCount,
        Hash transactionRoot,
        Hash stateRoot,
        Hash historyRoot,
        String producer,
        Optional<String> bits,
        Optional<String> nonce,
        Optional<PublicKey> validator) {}
