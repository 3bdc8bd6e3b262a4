package org.kindling.api.topic;

import java.time.Instant;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * A final post.
 *
 * @param number from 1 on, the same at every peer
 * @param sender the address of its account
 * @param time the beginning of the slot of its block
 * @param index its place in the transaction; only for a post from before version 4 of the rules
 * @param repeats a transaction from before that version that has used its id; clients skip such a post
 */
public record FinalPost(
        long number,
        String sender,
        Instant time,
        Hash transaction,
        Optional<String> id,
        String text,
        Optional<Integer> index,
        Optional<Hash> repeats) {}
