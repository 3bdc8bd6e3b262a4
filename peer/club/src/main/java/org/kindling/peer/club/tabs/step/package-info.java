/** Decides which cheques for rent are kept, and when they are settled. */
@NullMarked
package org.kindling.peer.club.tabs.step;

import org.jspecify.annotations.NullMarked;
