/** Identities and addresses: networks, nodes, signed peer records and capsules. */
@NullMarked
package org.kindling.protocol.identity;

import org.jspecify.annotations.NullMarked;
