/** Opens the keys of wallets and peers for commands, with passphrases from files or the terminal. */
@NullMarked
package org.kindling.cli.key;

import org.jspecify.annotations.NullMarked;
