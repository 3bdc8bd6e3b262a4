/** The books of a club at a peer: treasury, settings, requests, standing orders and statements. */
@NullMarked
package org.kindling.peer.club.books;

import org.jspecify.annotations.NullMarked;
