/**
 * Discrete-event simulation: clock, network, disks, trackers and computations for any number of peers on one thread.
 */
@NullMarked
package org.kindling.peer.lab.engine;

import org.jspecify.annotations.NullMarked;
