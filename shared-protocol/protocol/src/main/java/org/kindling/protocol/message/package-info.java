/** The messages between peers. */
@NullMarked
package org.kindling.protocol.message;

import org.jspecify.annotations.NullMarked;
