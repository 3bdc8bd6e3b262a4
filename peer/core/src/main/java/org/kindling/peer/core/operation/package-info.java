/** Checks and disk writes whose result is pending, and recovery from a disk that refuses writes. */
@NullMarked
package org.kindling.peer.core.operation;

import org.jspecify.annotations.NullMarked;
