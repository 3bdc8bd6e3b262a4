/** Estimates whether the network survives the loss of its trackers or of most peers. */
@NullMarked
package org.kindling.peer.core.discovery.resilience;

import org.jspecify.annotations.NullMarked;
