/** Benchmarks of a local network under a payment load. */
@NullMarked
package org.kindling.bench.network;

import org.jspecify.annotations.NullMarked;
