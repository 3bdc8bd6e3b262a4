/** Scenarios of partitions, mixed faults and lying peers. */
@NullMarked
package org.kindling.peer.lab.scenario.general;

import org.jspecify.annotations.NullMarked;
