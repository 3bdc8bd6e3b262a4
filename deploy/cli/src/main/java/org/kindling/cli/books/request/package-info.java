/** The commands of requests, standing orders and dues. */
@NullMarked
package org.kindling.cli.books.request;

import org.jspecify.annotations.NullMarked;
