/** What only the blocks say about tabs and partnerships. */
@NullMarked
package org.kindling.peer.core.chain.register;

import org.jspecify.annotations.NullMarked;
