/** Scenarios about trackers, other sources of peers, and reconnecting after losses. */
@NullMarked
package org.kindling.peer.lab.scenario.discovery;

import org.jspecify.annotations.NullMarked;
