/** Serves as a tracker while the network has none. */
@NullMarked
package org.kindling.peer.core.discovery.standin;

import org.jspecify.annotations.NullMarked;
