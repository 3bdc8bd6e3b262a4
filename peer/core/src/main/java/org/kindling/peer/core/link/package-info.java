/** Handlers of the life of a link, and of the peer records and tracker receipts that links exchange. */
@NullMarked
package org.kindling.peer.core.link;

import org.jspecify.annotations.NullMarked;
