/** Links and sessions: handshake, duplicate links, rate limits, penalties, eviction and bans. */
@NullMarked
package org.kindling.peer.core.session;

import org.jspecify.annotations.NullMarked;
