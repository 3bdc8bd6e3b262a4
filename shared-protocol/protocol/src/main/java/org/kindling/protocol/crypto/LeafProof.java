package org.kindling.protocol.crypto;

import java.util.List;

/**
 * An inclusion proof: the claim that a leaf is at a position of a Merkle tree (RFC 9162 §2.1.3).
 *
 * @param leafHash the hash of the leaf
 * @param index the zero-based position of the leaf
 * @param size the number of leaves of the tree
 * @param siblings the sibling hashes on the path to the root, from the bottom
 */
public record LeafProof(Hash leafHash, long index, long size, List<Hash> siblings) {
    public LeafProof {
        siblings = List.copyOf(siblings);
    }
}
