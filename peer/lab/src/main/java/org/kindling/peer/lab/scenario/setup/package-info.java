/** Networks, participants and payment load of scenarios. */
@NullMarked
package org.kindling.peer.lab.scenario.setup;

import org.jspecify.annotations.NullMarked;
