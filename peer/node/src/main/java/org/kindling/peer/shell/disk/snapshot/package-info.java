/** Saved states, which spare a start the replay of the whole block log. */
@NullMarked
package org.kindling.peer.shell.disk.snapshot;

import org.jspecify.annotations.NullMarked;
