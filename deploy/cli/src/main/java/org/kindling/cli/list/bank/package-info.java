/** Reads what has happened on a bank account. What is not understood is refused, with an IllegalArgumentException. */
@NullMarked
package org.kindling.cli.list.bank;

import org.jspecify.annotations.NullMarked;
