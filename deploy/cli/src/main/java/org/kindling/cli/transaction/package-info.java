/** Signs and submits transactions for commands. */
@NullMarked
package org.kindling.cli.transaction;

import org.jspecify.annotations.NullMarked;
