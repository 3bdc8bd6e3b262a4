/** The state of a peer, and the instructions that change it. */
@NullMarked
package org.kindling.api.status;

import org.jspecify.annotations.NullMarked;
