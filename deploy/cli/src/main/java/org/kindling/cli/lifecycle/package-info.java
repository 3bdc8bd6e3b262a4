/** How a command ends: failures and their exit codes, signals, and requests to stop. */
@NullMarked
package org.kindling.cli.lifecycle;

import org.jspecify.annotations.NullMarked;
