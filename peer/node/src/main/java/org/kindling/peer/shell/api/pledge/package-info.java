/** The routes of tabs, partner ledgers and child ledgers. */
@NullMarked
package org.kindling.peer.shell.api.pledge;

import org.jspecify.annotations.NullMarked;
