/** Handlers that fetch, import, produce and serve blocks. */
@NullMarked
package org.kindling.peer.core.block;

import org.jspecify.annotations.NullMarked;
