/** A network of a tracker and peers on this machine; {@link org.kindling.localnet.LocalNetwork} is the entry. */
@NullMarked
package org.kindling.localnet;

import org.jspecify.annotations.NullMarked;
