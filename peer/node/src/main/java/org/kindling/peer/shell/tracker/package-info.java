/** Clients of trackers over HTTP and UDP, and the tracker that a peer runs when its network has no other. */
@NullMarked
package org.kindling.peer.shell.tracker;

import org.jspecify.annotations.NullMarked;
