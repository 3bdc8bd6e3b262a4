/** Rules of the payloads about a club's books and its settings. */
@NullMarked
package org.kindling.peer.core.chain.payload.books;

import org.jspecify.annotations.NullMarked;
