/** The list of all scenarios, and their runs over many seeds. */
@NullMarked
package org.kindling.peer.lab.runner;

import org.jspecify.annotations.NullMarked;
