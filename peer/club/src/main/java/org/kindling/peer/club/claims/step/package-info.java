/** Decides when the claims of a service are looked for and submitted. */
@NullMarked
package org.kindling.peer.club.claims.step;

import org.jspecify.annotations.NullMarked;
