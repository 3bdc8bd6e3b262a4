/** The commands for files, and what other commands say about them. */
@NullMarked
package org.kindling.cli.file;

import org.jspecify.annotations.NullMarked;
