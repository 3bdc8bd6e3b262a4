/** The address book: known peers, their slots in the address tables, and the selection of peers to dial. */
@NullMarked
package org.kindling.peer.core.discovery.addressbook;

import org.jspecify.annotations.NullMarked;
