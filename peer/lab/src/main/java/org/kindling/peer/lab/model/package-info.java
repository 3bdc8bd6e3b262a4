/** Parameters and small parts of a simulation: network conditions, plans of peers, the event queue, chance. */
@NullMarked
package org.kindling.peer.lab.model;

import org.jspecify.annotations.NullMarked;
