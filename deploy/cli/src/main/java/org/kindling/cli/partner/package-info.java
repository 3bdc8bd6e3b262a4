/** The commands of partner ledgers and child ledgers. */
@NullMarked
package org.kindling.cli.partner;

import org.jspecify.annotations.NullMarked;
