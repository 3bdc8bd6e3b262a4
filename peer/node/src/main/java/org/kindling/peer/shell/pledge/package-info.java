/** Adapters for the types that a34d8bc has promised by accident. Kindling itself uses none of them. */
@NullMarked
package org.kindling.peer.shell.pledge;

import org.jspecify.annotations.NullMarked;
