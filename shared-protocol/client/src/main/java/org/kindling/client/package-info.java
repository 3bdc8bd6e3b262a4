/** Clients of a peer: {@link org.kindling.client.PeerClient} has a method for each route. */
@NullMarked
package org.kindling.client;

import org.jspecify.annotations.NullMarked;
