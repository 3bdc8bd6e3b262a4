/** Accounts and stakes, and the rules by which a block changes them. */
@NullMarked
package org.kindling.peer.core.chain.state;

import org.jspecify.annotations.NullMarked;
