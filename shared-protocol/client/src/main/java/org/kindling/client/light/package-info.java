/** A client that trusts the validators of a network, and none of its peers. */
@NullMarked
package org.kindling.client.light;

import org.jspecify.annotations.NullMarked;
