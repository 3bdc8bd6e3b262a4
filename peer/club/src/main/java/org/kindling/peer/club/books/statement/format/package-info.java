/** Statements as files for spreadsheets, for hledger and for print. */
@NullMarked
package org.kindling.peer.club.books.statement.format;

import org.jspecify.annotations.NullMarked;
