/** The commands with which an operator tells a validator what it cannot find out by itself. */
@NullMarked
package org.kindling.cli.confirm;

import org.jspecify.annotations.NullMarked;
