package org.kindling.peer.core.chain;

import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.protocol.ledger.BlockHeader;

/**
 * The state after a block that this peer makes, computed for its header.
 *
 * @param fields of the header; the seal may differ
 */
record MadeState(BlockHeader.Fields fields, LedgerState state) {
    boolean isOf(BlockHeader header) {
        return header.fields().with(fields.seal()).equals(fields);
    }
}
