/** The HTTP API of a running peer, for its operator and for programs on the same machine. */
@NullMarked
package org.kindling.peer.shell.api;

import org.jspecify.annotations.NullMarked;
