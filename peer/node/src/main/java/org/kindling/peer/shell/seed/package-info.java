/** Finds peer addresses without trackers: on the local network and through DNS. */
@NullMarked
package org.kindling.peer.shell.seed;

import org.jspecify.annotations.NullMarked;
