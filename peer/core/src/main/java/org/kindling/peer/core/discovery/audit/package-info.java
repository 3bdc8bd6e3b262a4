/** Checks that trackers name real peers, omit none and sign consistent statements. */
@NullMarked
package org.kindling.peer.core.discovery.audit;

import org.jspecify.annotations.NullMarked;
