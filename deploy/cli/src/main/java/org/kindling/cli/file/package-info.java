/** The commands for files. */
@NullMarked
package org.kindling.cli.file;

import org.jspecify.annotations.NullMarked;
