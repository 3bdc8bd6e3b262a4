/** What a peer tells wallets and programs that follow payments. */
@NullMarked
package org.kindling.api.wallet;

import org.jspecify.annotations.NullMarked;
