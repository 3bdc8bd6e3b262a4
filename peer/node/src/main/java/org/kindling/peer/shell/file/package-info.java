/** The disk and the index as the files of a running peer need them. */
@NullMarked
package org.kindling.peer.shell.file;

import org.jspecify.annotations.NullMarked;
