/** Transactions and what they have done to accounts and stakes. Addresses are bech32m, amounts are in units. */
@NullMarked
package org.kindling.api.ledger;

import org.jspecify.annotations.NullMarked;
