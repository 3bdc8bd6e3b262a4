/** Scenarios: a simulated network, injected faults and what must hold afterwards, each run over many seeds. */
@NullMarked
package org.kindling.peer.lab.scenario;

import org.jspecify.annotations.NullMarked;
