/** The tree of all known headers, and its heaviest branch. */
@NullMarked
package org.kindling.peer.core.chain.tree;

import org.jspecify.annotations.NullMarked;
