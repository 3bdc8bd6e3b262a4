/** What clients without blocks get from a peer: proofs, final transactions, and the URLs of other peers. */
@NullMarked
package org.kindling.peer.shell.api.light;

import org.jspecify.annotations.NullMarked;
