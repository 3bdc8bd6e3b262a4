/** Proof of stake: header rules, the order of proposers, and block production by a validator. */
@NullMarked
package org.kindling.peer.core.consensus.stake;

import org.jspecify.annotations.NullMarked;
