/** The routes of statements and of their proofs. */
@NullMarked
package org.kindling.peer.shell.api.statement;

import org.jspecify.annotations.NullMarked;
