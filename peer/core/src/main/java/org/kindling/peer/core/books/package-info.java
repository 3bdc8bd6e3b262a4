/** The requests of a chain, and the claims that its standing orders give. */
@NullMarked
package org.kindling.peer.core.books;

import org.jspecify.annotations.NullMarked;
