/** The files of a club at a peer: their contents on the disk, and their routes. */
@NullMarked
package org.kindling.peer.club.files;

import org.jspecify.annotations.NullMarked;
