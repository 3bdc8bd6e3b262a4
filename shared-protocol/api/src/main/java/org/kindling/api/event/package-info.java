/** The events of a peer. */
@NullMarked
package org.kindling.api.event;

import org.jspecify.annotations.NullMarked;
