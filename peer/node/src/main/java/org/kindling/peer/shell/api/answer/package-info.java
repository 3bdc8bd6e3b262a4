/** Makes the records of {@code org.kindling.api} from the state of a peer. */
@NullMarked
package org.kindling.peer.shell.api.answer;

import org.jspecify.annotations.NullMarked;
