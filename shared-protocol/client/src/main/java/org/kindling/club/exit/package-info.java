/** Decisions about the exit from a child ledger. Not promised. */
@NullMarked
package org.kindling.club.exit;

import org.jspecify.annotations.NullMarked;
