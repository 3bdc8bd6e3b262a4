package org.kindling.protocol.identity;

import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;

/** A block that the creator of a capsule asserts to be in the chain; a new peer refuses chains without it. */
public record VouchedBlock(Height height, Hash block) {}
