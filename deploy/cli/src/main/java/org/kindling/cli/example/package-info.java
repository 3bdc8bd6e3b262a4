/** The network on which the programs in {@code deploy/examples} run. */
@NullMarked
package org.kindling.cli.example;

import org.jspecify.annotations.NullMarked;
