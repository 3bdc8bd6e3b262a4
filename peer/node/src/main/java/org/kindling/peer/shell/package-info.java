/** Runs one peer in the real world: provides its core with time, threads, sockets, a disk and trackers. */
@NullMarked
package org.kindling.peer.shell;

import org.jspecify.annotations.NullMarked;
