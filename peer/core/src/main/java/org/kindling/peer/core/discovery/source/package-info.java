/** Sources of peers: trackers, seeds, peer exchange and ledger records, and when to query each. */
@NullMarked
package org.kindling.peer.core.discovery.source;

import org.jspecify.annotations.NullMarked;
