/** Connects the deprecated types of the node with the services that do their work. */
@NullMarked
package org.kindling.peer.club.released;

import org.jspecify.annotations.NullMarked;
