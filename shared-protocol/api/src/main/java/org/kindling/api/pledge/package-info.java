/** Tabs, partner ledgers and child ledgers. */
@NullMarked
package org.kindling.api.pledge;

import org.jspecify.annotations.NullMarked;
