/** Starts, watches and stops the peers of this machine, in this JVM or as processes. */
@NullMarked
package org.kindling.localnet.process;

import org.jspecify.annotations.NullMarked;
