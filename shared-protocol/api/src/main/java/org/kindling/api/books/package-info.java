/** Answers about a club's books: treasury, settings, requests and statements. */
@NullMarked
package org.kindling.api.books;

import org.jspecify.annotations.NullMarked;
