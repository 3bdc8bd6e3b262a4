/** Commands that sign, submit and cancel transactions. */
@NullMarked
package org.kindling.cli.wallet.send;

import org.jspecify.annotations.NullMarked;
