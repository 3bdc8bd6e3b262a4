/** Partner ledgers and child ledgers: their routes, and the sockets and files of their letters. */
@NullMarked
package org.kindling.peer.club.partners;

import org.jspecify.annotations.NullMarked;
