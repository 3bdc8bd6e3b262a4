package org.kindling.protocol.crypto;

/**
 * The size and the root of a Merkle tree.
 *
 * @param size the number of leaves; a claim until a proof is verified
 * @param root the root hash
 */
public record TreeHead(long size, Hash root) {}
