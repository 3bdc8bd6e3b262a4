/** Pays the accounts of partner, parent and child ledgers, and begins and ends partnerships. */
@NullMarked
package org.kindling.client.partner;

import org.jspecify.annotations.NullMarked;
