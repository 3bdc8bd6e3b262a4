/** The class of {@code org.kindling.http} that is public API under this name. */
@NullMarked
package org.kindling.tracker.gate;

import org.jspecify.annotations.NullMarked;
