/** Commands that stake, unstake and withdraw units. */
@NullMarked
package org.kindling.cli.wallet.stake;

import org.jspecify.annotations.NullMarked;
