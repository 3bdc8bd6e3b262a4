/** Parts of the wire format that only peers use. They may change in any release. */
@NullMarked
package org.kindling.protocol.wire.internal;

import org.jspecify.annotations.NullMarked;
