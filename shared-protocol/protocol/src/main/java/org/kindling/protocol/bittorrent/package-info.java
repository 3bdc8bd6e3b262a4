/**
 * The standard BitTorrent tracker protocols, for clients and servers: bencode (BEP 3), HTTP announce and scrape (BEP 3,
 * 7, 23, 24, 31, 48) and UDP (BEP 15, 41). Converts between bytes and values, without any I/O.
 *
 * <p>Separate from {@code announce}, the protocol with signed records. Rationale: nothing here is signed and every
 * address is unverified, so the types must not be interchangeable.
 */
@NullMarked
package org.kindling.protocol.bittorrent;

import org.jspecify.annotations.NullMarked;
