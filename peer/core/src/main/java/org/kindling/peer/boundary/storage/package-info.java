/** What a peer stores, and what it finds again at a start. */
@NullMarked
package org.kindling.peer.boundary.storage;

import org.jspecify.annotations.NullMarked;
