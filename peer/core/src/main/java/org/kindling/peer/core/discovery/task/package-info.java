/** What the timed tasks of discovery share: their interface, the linked peers and random choices. */
@NullMarked
package org.kindling.peer.core.discovery.task;

import org.jspecify.annotations.NullMarked;
