/**
 * Secured links between peers: TLS 1.3 in which both ends prove their node keys, framing, and limits for unproven
 * connections.
 */
@NullMarked
package org.kindling.peer.shell.net;

import org.jspecify.annotations.NullMarked;
