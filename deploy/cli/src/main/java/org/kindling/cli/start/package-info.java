/** The commands that start a peer: {@code init}, {@code join} and {@code peer}. */
@NullMarked
package org.kindling.cli.start;

import org.jspecify.annotations.NullMarked;
