/**
 * Values of the protocol shared by peers and trackers: byte strings and faults; sub-packages hold keys, ledger,
 * identity, messages and their encoding.
 */
@NullMarked
package org.kindling.protocol;

import org.jspecify.annotations.NullMarked;
