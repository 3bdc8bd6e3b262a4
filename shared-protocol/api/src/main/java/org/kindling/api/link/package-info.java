/** The links of a peer, how it finds other peers, and which it refuses. */
@NullMarked
package org.kindling.api.link;

import org.jspecify.annotations.NullMarked;
