/** The worker threads that all peers of one process share. */
@NullMarked
package org.kindling.peer.shell.workers;

import org.jspecify.annotations.NullMarked;
