/** The demonstration that a network survives the loss of its tracker. */
@NullMarked
package org.kindling.localnet.demo;

import org.jspecify.annotations.NullMarked;
