/** The commands of the treasury and of credit. */
@NullMarked
package org.kindling.cli.books;

import org.jspecify.annotations.NullMarked;
