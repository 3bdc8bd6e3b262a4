/** The public listener, which serves wallets and has nothing of the operator. */
@NullMarked
package org.kindling.peer.shell.api.wallet;

import org.jspecify.annotations.NullMarked;
