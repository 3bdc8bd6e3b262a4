/** Finality: counting votes of validators, for each branch and as they arrive. */
@NullMarked
package org.kindling.peer.core.consensus.finality;

import org.jspecify.annotations.NullMarked;
