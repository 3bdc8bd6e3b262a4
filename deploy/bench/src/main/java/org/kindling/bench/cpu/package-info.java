/** Benchmarks of computation alone: signatures and the lab. */
@NullMarked
package org.kindling.bench.cpu;

import org.jspecify.annotations.NullMarked;
