/** Synchronisation with the heaviest chain: headers first, then blocks from many links in parallel. */
@NullMarked
package org.kindling.peer.core.sync;

import org.jspecify.annotations.NullMarked;
