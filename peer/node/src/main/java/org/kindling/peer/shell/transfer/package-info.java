/** A network in one file: its rules and its chain, to be moved to another machine. */
@NullMarked
package org.kindling.peer.shell.transfer;

import org.jspecify.annotations.NullMarked;
