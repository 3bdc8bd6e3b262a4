/** Statements: from blocks to rows that add up, the same at a peer and for an auditor. */
@NullMarked
package org.kindling.peer.shell.statement;

import org.jspecify.annotations.NullMarked;
