/** The service of topics, which every peer has. */
@NullMarked
package org.kindling.peer.shell.topic;

import org.jspecify.annotations.NullMarked;
