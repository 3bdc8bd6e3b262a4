/** Lets a command that is typed again continue its interrupted run. */
@NullMarked
package org.kindling.cli.transaction.journal;

import org.jspecify.annotations.NullMarked;
