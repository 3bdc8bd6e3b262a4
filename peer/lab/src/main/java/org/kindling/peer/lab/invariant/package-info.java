/** Invariants of docs/invariants.md, checked after every step of every honest peer. */
@NullMarked
package org.kindling.peer.lab.invariant;

import org.jspecify.annotations.NullMarked;
