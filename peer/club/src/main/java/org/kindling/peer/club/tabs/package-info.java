/** Lists tabs, returns what is left of them, and takes rent. */
@NullMarked
package org.kindling.peer.club.tabs;

import org.jspecify.annotations.NullMarked;
