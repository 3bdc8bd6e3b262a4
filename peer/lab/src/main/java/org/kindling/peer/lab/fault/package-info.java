/** Faults to inject: crashes and Byzantine peers. */
@NullMarked
package org.kindling.peer.lab.fault;

import org.jspecify.annotations.NullMarked;
