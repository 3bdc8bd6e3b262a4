/** Payments between the development accounts of a local network. */
@NullMarked
package org.kindling.localnet.load;

import org.jspecify.annotations.NullMarked;
