/** Scenarios in which a club stores files. */
@NullMarked
package org.kindling.peer.lab.scenario.files;

import org.jspecify.annotations.NullMarked;
