/** What a peer and its runtime tell each other about files. */
@NullMarked
package org.kindling.peer.boundary.file;

import org.jspecify.annotations.NullMarked;
