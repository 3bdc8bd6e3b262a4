/** Reads and writes the entries of the state by their meaning; {@code EntryKind} declares how they are stored. */
@NullMarked
package org.kindling.peer.core.chain.entry;

import org.jspecify.annotations.NullMarked;
