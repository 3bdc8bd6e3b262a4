/** Own and received votes, certificates, and the finality that follows from them. */
@NullMarked
package org.kindling.peer.core.voting;

import org.jspecify.annotations.NullMarked;
