/**
 * Membership on links and in this peer: who is admitted, joining, appointment, and forecasts of decisions. The rules of
 * the ledger are in {@code chain.payload}.
 */
@NullMarked
package org.kindling.peer.core.membership;

import org.jspecify.annotations.NullMarked;
