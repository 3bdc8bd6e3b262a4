/** Scenarios about validators, finality and attacks on them. */
@NullMarked
package org.kindling.peer.lab.scenario.finality;

import org.jspecify.annotations.NullMarked;
