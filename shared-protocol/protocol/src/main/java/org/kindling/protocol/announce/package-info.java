/** The announce protocol between peers and Kindling trackers. */
@NullMarked
package org.kindling.protocol.announce;

import org.jspecify.annotations.NullMarked;
