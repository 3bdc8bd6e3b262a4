/** The network on which the programs in {@code deploy/examples} run. */
@NullMarked
package org.kindling.localnet.example;

import org.jspecify.annotations.NullMarked;
