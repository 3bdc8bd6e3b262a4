/** The benchmark of trackers, and its UDP and HTTP loads. */
@NullMarked
package org.kindling.bench.tracker;

import org.jspecify.annotations.NullMarked;
