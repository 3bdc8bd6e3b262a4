package org.kindling.peer.shell.disk;

import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Transaction;

/**
 * The location of a transaction in the indexed chain.
 *
 * @param block the block that contains it
 * @param transaction as read from the block log, not from the index
 */
public record Location(ChainPosition position, Hash block, Transaction transaction) {}
