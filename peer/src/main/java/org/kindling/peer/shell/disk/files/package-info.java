/** Files on any operating system: permissions, locks, atomic replacement and text encodings. */
@NullMarked
package org.kindling.peer.shell.disk.files;

import org.jspecify.annotations.NullMarked;
