/** Decisions about tabs and their cheques. Not promised. */
@NullMarked
package org.kindling.club.tab;

import org.jspecify.annotations.NullMarked;
