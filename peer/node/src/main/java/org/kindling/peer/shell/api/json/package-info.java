/** The JSON of answers and events, and the statuses that it shows. */
@NullMarked
package org.kindling.peer.shell.api.json;

import org.jspecify.annotations.NullMarked;
