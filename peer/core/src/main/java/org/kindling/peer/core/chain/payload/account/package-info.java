/** Rules of the payloads about balances, records and the keys of an account. */
@NullMarked
package org.kindling.peer.core.chain.payload.account;

import org.jspecify.annotations.NullMarked;
