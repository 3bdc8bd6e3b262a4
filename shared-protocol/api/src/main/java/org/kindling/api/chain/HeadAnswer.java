package org.kindling.api.chain;

import java.time.Instant;
import org.kindling.api.json.JsonInline;
import org.kindling.protocol.crypto.Hash;

/**
 * The newest block of the best chain.
 *
 * @param work total weight of the chain, in decimal; may exceed 64 bits
 */
public record HeadAnswer(
        long height,
        Hash id,
        Hash stateRoot,
        Instant time,
        String work,
        @JsonInline Assessment assessment) {}
