/** What the rules of all payloads share. The subpackages have one class for each kind. */
@NullMarked
package org.kindling.peer.core.chain.payload;

import org.jspecify.annotations.NullMarked;
