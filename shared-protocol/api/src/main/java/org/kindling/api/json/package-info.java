/** Reads and writes records as JSON. */
@NullMarked
package org.kindling.api.json;

import org.jspecify.annotations.NullMarked;
