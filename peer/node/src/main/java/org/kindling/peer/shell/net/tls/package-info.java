/** The certificates that bind a TLS connection to a node key. */
@NullMarked
package org.kindling.peer.shell.net.tls;

import org.jspecify.annotations.NullMarked;
