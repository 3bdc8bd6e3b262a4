/** The wire format: canonical message encoding and framing. All bytes from other peers are decoded here. */
@NullMarked
package org.kindling.protocol.wire;

import org.jspecify.annotations.NullMarked;
