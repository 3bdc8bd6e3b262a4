/** Statements: from blocks to rows that add up, the same at a peer and for an auditor. */
@NullMarked
package org.kindling.peer.club.books.statement;

import org.jspecify.annotations.NullMarked;
