/** Commands that create, restore and encrypt wallet files; they need no peer. */
@NullMarked
package org.kindling.cli.wallet.file;

import org.jspecify.annotations.NullMarked;
