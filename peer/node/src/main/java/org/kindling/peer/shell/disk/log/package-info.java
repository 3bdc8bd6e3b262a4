/** Append-only files of checksummed frames, and their repair after a crash. */
@NullMarked
package org.kindling.peer.shell.disk.log;

import org.jspecify.annotations.NullMarked;
