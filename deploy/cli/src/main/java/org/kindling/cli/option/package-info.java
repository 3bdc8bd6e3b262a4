/** Options and arguments that commands of several packages share. */
@NullMarked
package org.kindling.cli.option;

import org.jspecify.annotations.NullMarked;
