/** The block log, and the tables that find frozen blocks in it. */
@NullMarked
package org.kindling.peer.shell.disk.blocks;

import org.jspecify.annotations.NullMarked;
