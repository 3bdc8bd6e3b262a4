/** Outbound links: how many, to which peers, and what to do when no block arrives. */
@NullMarked
package org.kindling.peer.core.discovery.dial;

import org.jspecify.annotations.NullMarked;
