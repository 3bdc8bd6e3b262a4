/** Submits the claims that time makes due, for all services. */
@NullMarked
package org.kindling.peer.club.claims;

import org.jspecify.annotations.NullMarked;
