/** Files that hold keys, tokens and users' text: private, written in one step, and read as editors save them. */
@NullMarked
package org.kindling.files;

import org.jspecify.annotations.NullMarked;
