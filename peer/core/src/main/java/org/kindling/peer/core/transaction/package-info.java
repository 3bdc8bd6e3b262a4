/** Handlers of submitted and received transactions, and the tracking of own ones until they are final. */
@NullMarked
package org.kindling.peer.core.transaction;

import org.jspecify.annotations.NullMarked;
