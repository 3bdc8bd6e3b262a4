/** The commands that run a network on this machine. */
@NullMarked
package org.kindling.cli.localnet;

import org.jspecify.annotations.NullMarked;
