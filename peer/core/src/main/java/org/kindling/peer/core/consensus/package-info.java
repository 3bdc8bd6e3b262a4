/** Consensus rules: which headers are valid, and the interfaces of block production. */
@NullMarked
package org.kindling.peer.core.consensus;

import org.jspecify.annotations.NullMarked;
