/**
 * What a club does with its ledger, as pure functions from a view and a wish to a {@link org.kindling.club.Plan}. No
 * type here is promised to other programs.
 */
@NullMarked
package org.kindling.club;

import org.jspecify.annotations.NullMarked;
