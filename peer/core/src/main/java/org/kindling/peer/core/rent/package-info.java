/** The cheques that a peer gets for holding files. */
@NullMarked
package org.kindling.peer.core.rent;

import org.jspecify.annotations.NullMarked;
