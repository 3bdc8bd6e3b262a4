/** What a club does with the ledger: one service of the peer in each subpackage. */
@NullMarked
package org.kindling.peer.club;

import org.jspecify.annotations.NullMarked;
