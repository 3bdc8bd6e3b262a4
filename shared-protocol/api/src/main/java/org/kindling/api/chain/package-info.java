/** The network, its blocks and their finality. */
@NullMarked
package org.kindling.api.chain;

import org.jspecify.annotations.NullMarked;
