/** Adapts block size and the rate of submissions to what the network carries. */
@NullMarked
package org.kindling.peer.core.congestion;

import org.jspecify.annotations.NullMarked;
