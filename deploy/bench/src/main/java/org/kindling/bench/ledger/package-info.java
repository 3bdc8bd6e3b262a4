/** Benchmarks of a peer with a long ledger: storage, start and synchronisation. */
@NullMarked
package org.kindling.bench.ledger;

import org.jspecify.annotations.NullMarked;
