/** Connects the plans of the books to peers. */
@NullMarked
package org.kindling.client.internal.books;

import org.jspecify.annotations.NullMarked;
