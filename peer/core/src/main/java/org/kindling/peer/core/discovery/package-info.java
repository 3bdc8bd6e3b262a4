/** Finds peers and keeps links to them, with or without a tracker. */
@NullMarked
package org.kindling.peer.core.discovery;

import org.jspecify.annotations.NullMarked;
