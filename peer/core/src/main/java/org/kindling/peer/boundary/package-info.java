/** The interface between a peer and its runtime: its view, instructions, facts and limits. */
@NullMarked
package org.kindling.peer.boundary;

import org.jspecify.annotations.NullMarked;
