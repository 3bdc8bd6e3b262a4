/** Rules of the acts of tabs and partnerships. */
@NullMarked
package org.kindling.peer.core.chain.payload.pledge;

import org.jspecify.annotations.NullMarked;
