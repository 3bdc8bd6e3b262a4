/** The ledger: amounts, addresses, transactions, blocks, votes and the rules of a network. */
@NullMarked
package org.kindling.protocol.ledger;

import org.jspecify.annotations.NullMarked;
