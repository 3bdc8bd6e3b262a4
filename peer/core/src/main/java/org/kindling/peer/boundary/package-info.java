/** The interface between a peer and its runtime: events in, actions out, facts reported. */
@NullMarked
package org.kindling.peer.boundary;

import org.jspecify.annotations.NullMarked;
