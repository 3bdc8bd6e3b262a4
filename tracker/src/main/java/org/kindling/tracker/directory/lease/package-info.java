/** The leases of peers, their limits per host, and fair samples of them. */
@NullMarked
package org.kindling.tracker.directory.lease;

import org.jspecify.annotations.NullMarked;
