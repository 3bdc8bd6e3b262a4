/** Statements as files for spreadsheets, for hledger and for print. */
@NullMarked
package org.kindling.peer.shell.statement.format;

import org.jspecify.annotations.NullMarked;
