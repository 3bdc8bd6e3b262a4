/** Hashes, keys, signatures and Merkle trees. Only this package uses Bouncy Castle. */
@NullMarked
package org.kindling.protocol.crypto;

import org.jspecify.annotations.NullMarked;
