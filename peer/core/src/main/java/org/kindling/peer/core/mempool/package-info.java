/** Transactions waiting for inclusion, and block templates. */
@NullMarked
package org.kindling.peer.core.mempool;

import org.jspecify.annotations.NullMarked;
