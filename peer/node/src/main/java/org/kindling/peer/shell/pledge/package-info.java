/** Claims what is due of tabs and partnerships, and exchanges letters with other ledgers. */
@NullMarked
package org.kindling.peer.shell.pledge;

import org.jspecify.annotations.NullMarked;
