/** Models of tills and couriers, and scenarios with several ledgers. */
@NullMarked
package org.kindling.peer.lab.scenario.pledge;

import org.jspecify.annotations.NullMarked;
