/**
 * Clients of a peer. {@link org.kindling.client.KindlingClient} pays, notarises and waits; {@link
 * org.kindling.client.PeerClient} calls single routes.
 */
@NullMarked
package org.kindling.client;

import org.jspecify.annotations.NullMarked;
