/** Decides which letters a peer exchanges with other ledgers and when, and which claims it makes of them. */
@NullMarked
package org.kindling.peer.club.partners.step;

import org.jspecify.annotations.NullMarked;
