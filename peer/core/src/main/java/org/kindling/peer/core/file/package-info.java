/** Stores, exchanges, audits and erases the contents of files; {@code FileHandler} connects the parts. */
@NullMarked
package org.kindling.peer.core.file;

import org.jspecify.annotations.NullMarked;
