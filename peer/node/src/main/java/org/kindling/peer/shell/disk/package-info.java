/**
 * Persistence of one peer: append-only logs, checksummed small files and snapshots hold the data, MapDB only what can
 * be rebuilt.
 *
 * <p>This package has what readers see: the {@link org.kindling.peer.shell.disk.Index} and the reports. Those below it,
 * from the whole to the parts: {@code store}, {@code index} and {@code snapshot}, {@code blocks}, {@code log},
 * {@code files}.
 */
@NullMarked
package org.kindling.peer.shell.disk;

import org.jspecify.annotations.NullMarked;
