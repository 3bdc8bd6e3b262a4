/** What trackers and peers report of their process: its build and its memory. */
@NullMarked
package org.kindling.tracker.process;

import org.jspecify.annotations.NullMarked;
