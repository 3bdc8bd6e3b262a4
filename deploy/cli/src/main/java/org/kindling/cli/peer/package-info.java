/** Runs a peer, and has the commands that query a running one. */
@NullMarked
package org.kindling.cli.peer;

import org.jspecify.annotations.NullMarked;
