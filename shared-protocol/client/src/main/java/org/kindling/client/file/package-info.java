/** Adds, lists, gets and removes the files of a network. */
@NullMarked
package org.kindling.client.file;

import org.jspecify.annotations.NullMarked;
