/**
 * A node of the BitTorrent distributed hash table (BEP 5), an optional source of peers. Without I/O: the runtime and
 * the lab deliver its datagrams.
 */
@NullMarked
package org.kindling.peer.core.dht;

import org.jspecify.annotations.NullMarked;
