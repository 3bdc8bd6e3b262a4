/** Rules of the payloads about members. */
@NullMarked
package org.kindling.peer.core.chain.payload.member;

import org.jspecify.annotations.NullMarked;
