/** Failure plans, their runs with real processes, and the reports that compare designs. */
@NullMarked
package org.kindling.localnet.compare;

import org.jspecify.annotations.NullMarked;
