/** Proofs of accounts and transactions for clients without blocks; specified in docs/protocol/proofs.md. */
@NullMarked
package org.kindling.protocol.proof;

import org.jspecify.annotations.NullMarked;
