/** Blocking calls of HTTP routes, and the ways in which they fail. */
@NullMarked
package org.kindling.client.http;

import org.jspecify.annotations.NullMarked;
