/** Decides the claims of tabs and partnerships, and what peers of two ledgers tell each other. */
@NullMarked
package org.kindling.peer.core.pledge;

import org.jspecify.annotations.NullMarked;
