/** The index of transactions and account histories, which can always be rebuilt from the block log. */
@NullMarked
package org.kindling.peer.shell.disk.index;

import org.jspecify.annotations.NullMarked;
