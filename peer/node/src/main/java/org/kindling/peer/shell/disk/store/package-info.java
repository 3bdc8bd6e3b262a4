/** The data directory of a peer as a whole: opening, writing, backup, and its small files. */
@NullMarked
package org.kindling.peer.shell.disk.store;

import org.jspecify.annotations.NullMarked;
