/** Relay of transactions, blocks and votes: deduplication, mesh, announcements and requests. */
@NullMarked
package org.kindling.peer.core.gossip;

import org.jspecify.annotations.NullMarked;
