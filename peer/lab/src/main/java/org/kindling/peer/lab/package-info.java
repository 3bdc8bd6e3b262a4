/** Deterministic simulation of a whole network: many peers on one thread, in virtual time, from one seed. */
@NullMarked
package org.kindling.peer.lab;

import org.jspecify.annotations.NullMarked;
