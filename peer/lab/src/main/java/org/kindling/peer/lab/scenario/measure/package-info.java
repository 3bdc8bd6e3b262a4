/** Measurements of simulated runs. */
@NullMarked
package org.kindling.peer.lab.scenario.measure;

import org.jspecify.annotations.NullMarked;
