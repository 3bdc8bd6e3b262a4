/** What several commands need to know and to say about files. */
@NullMarked
package org.kindling.cli.option.file;

import org.jspecify.annotations.NullMarked;
