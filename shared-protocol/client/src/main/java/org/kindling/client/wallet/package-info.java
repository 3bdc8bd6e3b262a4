/** Wallets: the keys that sign transactions, and their files. */
@NullMarked
package org.kindling.client.wallet;

import org.jspecify.annotations.NullMarked;
