/** Proof of work: header rules, difficulty adjustment and a rate-limited miner. */
@NullMarked
package org.kindling.peer.core.consensus.pow;

import org.jspecify.annotations.NullMarked;
