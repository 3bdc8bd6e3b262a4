/** The rules and limits of the directory of peers. Neither it nor its subpackages perform input or output. */
@NullMarked
package org.kindling.tracker.directory;

import org.jspecify.annotations.NullMarked;
