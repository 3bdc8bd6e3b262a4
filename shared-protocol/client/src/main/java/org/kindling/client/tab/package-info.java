/** Tabs: a payer's cheque book and a payee's till, which work without a connection, and their settlement. */
@NullMarked
package org.kindling.client.tab;

import org.jspecify.annotations.NullMarked;
