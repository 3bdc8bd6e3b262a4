/** Bodies of blocks: their checks, their application to a state, and the memory that they take. */
@NullMarked
package org.kindling.peer.core.chain.body;

import org.jspecify.annotations.NullMarked;
