/** The powers of the treasury over the accounts of members. */
@NullMarked
package org.kindling.peer.core.chain.payload.treasury;

import org.jspecify.annotations.NullMarked;
