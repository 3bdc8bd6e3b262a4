/** What the HTTP servers of trackers and peers share: connection limits, tokens, origins, errors and pages. */
@NullMarked
package org.kindling.http;

import org.jspecify.annotations.NullMarked;
