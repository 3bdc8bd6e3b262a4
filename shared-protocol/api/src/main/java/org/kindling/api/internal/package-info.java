/** What peers and commands share beside the API; not promised to other programs. */
@NullMarked
package org.kindling.api.internal;

import org.jspecify.annotations.NullMarked;
