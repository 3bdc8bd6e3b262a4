/** One step of a peer: an event goes in, actions come out. */
@NullMarked
package org.kindling.peer.boundary.step;

import org.jspecify.annotations.NullMarked;
