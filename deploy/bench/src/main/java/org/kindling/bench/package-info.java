/** What all benchmarks share. The measurements are in the sub-packages. */
@NullMarked
package org.kindling.bench;

import org.jspecify.annotations.NullMarked;
