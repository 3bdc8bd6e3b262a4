/** Reads requests from the index, and collects standing orders. */
@NullMarked
package org.kindling.peer.shell.books;

import org.jspecify.annotations.NullMarked;
