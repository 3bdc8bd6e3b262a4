/** The blocking HTTP client of all modules. It is not promised. */
@NullMarked
package org.kindling.client.http.internal;

import org.jspecify.annotations.NullMarked;
