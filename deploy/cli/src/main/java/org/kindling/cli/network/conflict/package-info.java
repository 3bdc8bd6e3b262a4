/** Commands for a network whose parts have made contradicting blocks final. */
@NullMarked
package org.kindling.cli.network.conflict;

import org.jspecify.annotations.NullMarked;
