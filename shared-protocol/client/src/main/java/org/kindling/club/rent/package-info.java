/** Decisions about the rent for files. Not promised. */
@NullMarked
package org.kindling.club.rent;

import org.jspecify.annotations.NullMarked;
