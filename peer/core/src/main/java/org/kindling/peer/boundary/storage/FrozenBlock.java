package org.kindling.peer.boundary.storage;

import java.math.BigInteger;
import org.kindling.protocol.ledger.BlockHeader;

/**
 * A block of the {@link FrozenChain}.
 *
 * @param work total weight of the chain from genesis up to and including this block
 */
public record FrozenBlock(BlockHeader header, BigInteger work) {}
