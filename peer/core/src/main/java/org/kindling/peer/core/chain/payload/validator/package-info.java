/** Rules of the payloads about stakes and validators. */
@NullMarked
package org.kindling.peer.core.chain.payload.validator;

import org.jspecify.annotations.NullMarked;
