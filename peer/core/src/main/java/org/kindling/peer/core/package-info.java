/**
 * The peer itself: deterministic and single-threaded, without clock, socket, thread, disk, logger or randomness of its
 * own.
 */
@NullMarked
package org.kindling.peer.core;

import org.jspecify.annotations.NullMarked;
