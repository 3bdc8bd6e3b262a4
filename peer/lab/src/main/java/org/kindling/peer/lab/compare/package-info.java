/** Simulated networks of different designs under the same failures. */
@NullMarked
package org.kindling.peer.lab.compare;

import org.jspecify.annotations.NullMarked;
