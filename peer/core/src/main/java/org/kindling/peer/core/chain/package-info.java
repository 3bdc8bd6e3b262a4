/** The ledger: block tree, fork choice, and the state after each block. */
@NullMarked
package org.kindling.peer.core.chain;

import org.jspecify.annotations.NullMarked;
