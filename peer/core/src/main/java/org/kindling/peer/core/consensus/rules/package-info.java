/** The choice between proof of work and proof of stake. */
@NullMarked
package org.kindling.peer.core.consensus.rules;

import org.jspecify.annotations.NullMarked;
